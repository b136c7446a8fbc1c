package io.faultline.config.sweep;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import io.faultline.config.ConfigError;
import io.faultline.config.KernelSpan;
import io.faultline.config.hocon.TypingSlip;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Values at equal distances, or at equal ratios: {from, to, step} or {from, to, factor}. */
final class SweepRange {

  private static final String FROM = "from";
  private static final String TO = "to";
  private static final String STEP = "step";
  private static final String FACTOR = "factor";
  private static final Set<String> KEYS = Set.of(FROM, TO, STEP, FACTOR);

  private static final Pattern QUANTITY =
      Pattern.compile("([+-]?[0-9]+(?:\\.[0-9]+)?(?:[eE][+-]?[0-9]{1,3})?)[\\s\\h]*(\\p{L}*)");

  private SweepRange() {}

  /** Whether an object is meant as a range and not as keys of an experiment. */
  static boolean isRange(ConfigObject object) {
    return object.containsKey(FROM) && object.containsKey(TO);
  }

  /**
   * The values, the upper end included if it is reached exactly.
   *
   * @param place what messages begin with
   * @param most how many there may be
   * @throws ConfigError if it is no range
   */
  static List<String> values(String place, ConfigObject range, int most) {
    checkKeys(place, range);
    Matcher from = quantity(place, FROM, range);
    Matcher to = quantity(place, TO, range);
    boolean logarithmic = range.containsKey(FACTOR);
    Matcher by = quantity(place, logarithmic ? FACTOR : STEP, range);
    String unit = group(from, 2);
    BigDecimal value = number(from);
    BigDecimal end = number(to);
    BigDecimal growth = number(by);
    if (!unit.equals(group(to, 2)) || !group(by, 2).equals(logarithmic ? "" : unit)) {
      throw new ConfigError(
          place + ": from, to and step must have the same unit, and factor must have none");
    }
    if (value.compareTo(end) > 0
        || (logarithmic
            ? value.signum() <= 0 || growth.compareTo(BigDecimal.ONE) <= 0
            : growth.signum() <= 0)) {
      throw new ConfigError(
          place
              + ": a range must ascend; step must be above 0, or factor above 1 with from above 0");
    }
    List<String> values = new ArrayList<>();
    while (value.compareTo(end) <= 0) {
      if (values.size() == most) {
        throw new ConfigError(place + ": a range can have at most " + most + " values");
      }
      values.add(plain(value) + unit);
      value = next(value, growth, logarithmic);
    }
    return values;
  }

  private static void checkKeys(String place, ConfigObject range) {
    Set<String> strange = new TreeSet<>(range.keySet());
    strange.removeAll(KEYS);
    if (!strange.isEmpty() || range.containsKey(STEP) == range.containsKey(FACTOR)) {
      throw new ConfigError(
          place + " must be a range { from, to, step } or { from, to, factor }" + unknown(strange));
    }
  }

  /**
   * The values of a range of kernels, in HOCON. A step of 2, 0.2 or 0.02 takes every second one.
   *
   * @throws ConfigError if it is no range
   */
  static List<String> kernels(String place, ConfigObject range) {
    checkKeys(place, range);
    String from = typed(range, FROM);
    String to = typed(range, TO);
    List<String> all = KernelSpan.between(place, from, to);
    String step = typed(range, STEP);
    if (!step.matches("(0\\.){0,2}0*[1-9]\\d{0,2}")) {
      throw new ConfigError(
          place + ": a range of kernels needs a step that counts releases, such as step = 1");
    }
    // From 5.4 to 6.4, a step of 1 is just as likely to mean a major version.
    if (!step.contains(".")
        && all.size() > 1
        && from.substring(from.indexOf('.')).equals(to.substring(to.indexOf('.')))) {
      throw new ConfigError(
          "%s: step = %s could count releases or major versions; write step = 0.0%s for releases, or list the kernels"
              .formatted(place, step, step));
    }
    int every = Integer.parseInt(step.substring(step.lastIndexOf('.') + 1));
    return IntStream.iterate(0, i -> i < all.size(), i -> i + every)
        .mapToObj(all::get)
        .map(each -> each.matches("\\d\\.\\d*[1-9]") ? each : ConfigUtil.quoteString(each))
        .toList();
  }

  private static String typed(ConfigObject range, String key) {
    ConfigValue value = range.get(key);
    return value == null ? "" : AmbiguousNumbers.typed(value).strip();
  }

  /** Stored sweeps depend on this rounding. */
  static BigDecimal next(BigDecimal value, BigDecimal growth, boolean logarithmic) {
    return logarithmic ? value.multiply(growth).round(MathContext.DECIMAL64) : value.add(growth);
  }

  static String plain(BigDecimal value) {
    return value.signum() == 0 ? "0" : value.stripTrailingZeros().toPlainString();
  }

  private static String unknown(Set<String> strange) {
    return strange.isEmpty() ? "" : "; unknown keys: " + String.join(", ", strange);
  }

  private static Matcher quantity(String place, String key, ConfigObject range) {
    ConfigValue value = range.get(key);
    String text = value == null ? "" : String.valueOf(value.unwrapped());
    Matcher matcher = QUANTITY.matcher(text.strip());
    if (!matcher.matches()) {
      throw new ConfigError(
          place
              + "."
              + key
              + " must be a number, with a unit if the key has one, not "
              + text
              + TypingSlip.in(text));
    }
    return matcher;
  }

  private static BigDecimal number(Matcher quantity) {
    return new BigDecimal(group(quantity, 1));
  }

  static String group(Matcher matcher, int index) {
    String group = matcher.group(index);
    return group == null ? "" : group;
  }
}
