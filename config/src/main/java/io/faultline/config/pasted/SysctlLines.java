package io.faultline.config.pasted;

import io.faultline.config.FolioSpec;
import io.faultline.config.hocon.Section;
import io.faultline.config.hocon.SysctlFilter;
import io.faultline.config.hocon.SysctlNames;
import io.faultline.config.pasted.PastedFacts.Rank;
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

  /** The subject of the files of {@link ThpFiles}. */
  static final String THP = "thp";

  private static final Pattern VM_NAME = Pattern.compile("(?i)^vm\\.[\\w-]+");
  private static final Pattern FILE = Pattern.compile("(/proc/sys/[\\w/-]+|/sys/[\\w/-]+):(.*)");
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

  private SysctlLines() {}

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
    Matcher setting = SysctlFilter.SETTING.matcher(text);
    Matcher file = FILE.matcher(text);
    Matcher cat = CAT.matcher(line.command());
    Matcher uname = UNAME.matcher(text);
    if (line.isComment()) {
      return false;
    } else if (SysctlFilter.isSetting(text) && setting.matches()) {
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
    String ofThp = path.replace(ThpFiles.DIRECTORY, "");
    if (path.startsWith("/proc/sys/")) {
      sysctl(path.substring("/proc/sys/".length()), value, line, Rank.RUNNING, facts);
    } else if (path.equals("/sys/kernel/mm/lru_gen/enabled")) {
      String lru = value.matches("0x.*[1357]") ? "mglru" : "classic";
      facts.add(KEYS, "machine.lru", lru, line, Rank.RUNNING);
    } else if (!ThpFiles.choices(ofThp).isEmpty()) {
      String word = FolioSpec.selected(value);
      if (!ThpFiles.choices(ofThp).contains(word)) {
        throw line.error(
            "expected %s in brackets, not %s"
                .formatted(Section.listed(ThpFiles.choices(ofThp)), PastedLine.shortened(value)));
      }
      facts.add(THP, ofThp, word, line, Rank.RUNNING);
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
