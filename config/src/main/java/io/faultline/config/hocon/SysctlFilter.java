package io.faultline.config.hocon;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes the lines of sysctl.d(5) in an experiment valid HOCON. */
public final class SysctlFilter {

  private static final String NAME =
      "((?:abi|crypto|debug|dev|fs|kernel|net|sunrpc|user|vm)[./][\\w./*:@-]+)";

  /** A line of sysctl.d(5). Its groups are the minus sign, the name and the value. */
  public static final Pattern SETTING = Pattern.compile("(-?)" + NAME + "\\s*(?:=\\s*(.*))?");

  /**
   * The text of an experiment, or of a file that it includes, in which the sysctls are valid HOCON.
   *
   * @param hocon has the same line numbers
   * @param skipped the sysctls that were left out
   */
  public record Filtered(String hocon, List<SkippedSetting> skipped) {}

  private SysctlFilter() {}

  /**
   * Leaves out the top-level lines that set a sysctl which is not emulated. That must precede
   * parsing, or {@code kernel.printk} would replace the key {@code kernel}.
   */
  public static Filtered filter(Path file, String text) {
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
          skipped.add(new SkippedSetting(file, i + 1, Section.printable(name)));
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
  public static boolean isSetting(String line) {
    Matcher setting = SETTING.matcher(line.strip());
    return setting.matches() && (setting.group(3) != null || !setting.group(1).isEmpty());
  }
}
