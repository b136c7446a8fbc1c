package io.faultline.config;

import io.faultline.config.PastedFacts.Rank;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The kernel's settings as lines of sysctl.d(5), of {@code sysctl -a}, or of {@code cat} and {@code
 * grep .} on /proc/sys and /sys.
 */
final class SysctlLines {

  /** The subject of facts that are keys of an experiment. */
  static final String KEYS = "keys";

  private static final String NAME =
      "((?:abi|crypto|debug|dev|fs|kernel|net|sunrpc|user|vm)[./][\\w./*:@-]+)";
  private static final Pattern SETTING = Pattern.compile("(-?)" + NAME + "\\s*(?:=\\s*(.*))?");
  private static final Pattern VM_NAME = Pattern.compile("(?i)^vm\\.[\\w-]+");
  private static final Pattern FILE = Pattern.compile("(/proc/sys/[\\w/-]+|/sys/[\\w/]+):(.*)");
  private static final Pattern CAT = Pattern.compile(".*\\bcat +(/proc/sys/\\S+|/sys/\\S+)");
  private static final Pattern UNAME =
      Pattern.compile("(?:Linux \\S+ )?([2-9]\\.[0-9]{1,2}\\.[0-9]+[\\w.+~-]*)(?: .*)?");
  private static final String RELEASE = "kernel.osrelease";
  private static final String ZSWAP = "/sys/module/zswap/parameters/";
  private static final List<String> ZSWAP_PARAMETERS =
      List.of(
          "enabled",
          "compressor",
          "max_pool_percent",
          "accept_threshold_percent",
          "shrinker_enabled");
  private static final Map<String, String> SYSFS =
      Map.of(
          "/sys/kernel/mm/swap/vma_ra_enabled", "machine.vma-ra-enabled",
          "/sys/kernel/mm/lru_gen/min_ttl_ms", "machine.min-ttl-ms");

  /**
   * The text of an experiment, or of a file that it includes, in which the sysctls are valid HOCON.
   *
   * @param hocon has the same line numbers
   * @param skipped the sysctls that were left out
   */
  record Filtered(String hocon, List<SkippedSetting> skipped) {}

  private SysctlLines() {}

  /**
   * Leaves out the top-level lines that set a sysctl which is not emulated. That must precede
   * parsing, or {@code kernel.printk} would replace the key {@code kernel}.
   */
  static Filtered filter(Path file, String text) {
    List<String> lines = new ArrayList<>(List.of(text.split("\n", -1)));
    List<SkippedSetting> skipped = new ArrayList<>();
    boolean sysctlFile =
        lines.stream().allMatch(line -> line.strip().matches("([#;].*)?") || isSetting(line));
    int depth = 0;
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      Matcher setting = SETTING.matcher(line);
      if (depth == 0 && isSetting(line) && setting.matches()) {
        String name = setting.group(2).replace('/', '.');
        if (SysctlNames.isEmulatedOrMisspelt(name)) {
          lines.set(i, name + line.substring(setting.end(2)));
        } else if (sysctlFile || !line.matches(".*[,{].*=.*")) {
          skipped.add(new SkippedSetting(file, i + 1, PastedLine.shortened(name)));
          lines.set(i, "");
        }
      } else if (sysctlFile) {
        lines.set(i, "");
      }
      depth += opened(lines.get(i));
    }
    return new Filtered(String.join("\n", lines), skipped);
  }

  /** The braces and brackets that a line of HOCON opens, less those that it closes. */
  private static int opened(String line) {
    int opened = 0;
    boolean quoted = false;
    for (int i = 0; i < line.length(); i++) {
      char c = line.charAt(i);
      if (c == '"' && (i == 0 || line.charAt(i - 1) != '\\')) {
        quoted = !quoted;
      } else if (!quoted && (c == '#' || line.startsWith("//", i))) {
        break;
      } else if (!quoted) {
        opened += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
      }
    }
    return opened;
  }

  /** A name after a minus sign needs no value: it is excluded from a glob pattern. */
  private static boolean isSetting(String line) {
    Matcher setting = SETTING.matcher(line.strip());
    return setting.matches() && (setting.group(3) != null || !setting.group(1).isEmpty());
  }

  /** Takes the settings out of the lines of one output. */
  static void read(List<PastedLine> lines, PastedFacts facts) {
    boolean printed =
        lines.stream()
            .anyMatch(
                line ->
                    line.text().startsWith(RELEASE)
                        || line.command().matches("(.*[ /])?sysctl( .*)?"));
    lines.removeIf(line -> read(line, printed ? Rank.RUNNING : Rank.CONFIGURED, facts));
  }

  private static boolean read(PastedLine line, Rank rank, PastedFacts facts) {
    String text =
        VM_NAME.matcher(line.text()).replaceFirst(name -> name.group().toLowerCase(Locale.ROOT));
    Matcher setting = SETTING.matcher(text);
    Matcher file = FILE.matcher(text);
    Matcher cat = CAT.matcher(line.command());
    Matcher uname = UNAME.matcher(text);
    if (line.isComment()) {
      return false;
    } else if (isSetting(text) && setting.matches()) {
      String value = setting.group(3) == null ? "" : setting.group(3);
      sysctl(
          setting.group(2),
          PastedLine.unquoted(value.replaceFirst("\\s*[#;].*", "")),
          line,
          rank,
          facts);
    } else if (file.matches()) {
      file(file.group(1), file.group(2).strip(), line, facts);
    } else if (cat.matches() && !text.startsWith("cat:")) {
      file(cat.group(1), text, line, facts);
    } else if (uname.matches() && (text.startsWith("Linux ") || line.command().contains("uname"))) {
      sysctl(RELEASE, uname.group(1), line, Rank.RUNNING, facts);
    } else if (line.command().startsWith("nproc") && text.matches("[0-9]+")) {
      facts.add(KEYS, "machine.cpus", text, line, Rank.RUNNING);
    } else {
      return text.startsWith("sysctl: "); // a key that only root may read
    }
    return true;
  }

  private static void sysctl(
      String typed, String value, PastedLine line, Rank rank, PastedFacts facts) {
    String name = typed.replace('/', '.');
    String key = SysctlNames.key(name);
    // a dirty ratio reads as 0 while the limit is set in bytes
    boolean inBytes = rank == Rank.RUNNING && name.startsWith("vm.dirty") && value.equals("0");
    if (name.equals(RELEASE)) {
      facts.add(KEYS, "kernel", value, line, rank);
    } else if (inBytes || !SysctlNames.isEmulatedOrMisspelt(name)) {
      facts.skip(line, name);
    } else if (key.equals(name)) {
      throw line.error("unknown key " + name + SysctlNames.hint(name));
    } else {
      facts.add(KEYS, key, value, line, rank);
    }
  }

  private static void file(String path, String value, PastedLine line, PastedFacts facts) {
    String parameter = path.replace(ZSWAP, "");
    if (path.startsWith("/proc/sys/")) {
      sysctl(path.substring("/proc/sys/".length()), value, line, Rank.RUNNING, facts);
    } else if (path.equals("/sys/kernel/mm/lru_gen/enabled")) {
      String lru = value.matches("0x.*[1357]") ? "mglru" : "classic";
      facts.add(KEYS, "machine.lru", lru, line, Rank.RUNNING);
    } else if (SYSFS.containsKey(path)) {
      facts.add(KEYS, SYSFS.getOrDefault(path, ""), value, line, Rank.RUNNING);
    } else if (ZSWAP_PARAMETERS.contains(parameter)) {
      String word =
          parameter.equals("compressor")
              ? PastedSwap.compressor(value, line, facts).word()
              : value.replaceFirst("^Y$", "true").replaceFirst("^N$", "false");
      facts.add(KEYS, SysctlNames.key("zswap." + parameter), word, line, Rank.RUNNING);
    } else {
      facts.skip(line, path);
    }
  }
}
