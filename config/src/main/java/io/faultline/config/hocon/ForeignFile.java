package io.faultline.config.hocon;

import com.typesafe.config.ConfigObject;
import io.faultline.config.ConfigError;
import io.faultline.trace.Traces;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Recognises a file that was never meant as HOCON, so that it is not reported as a syntax error.
 */
public final class ForeignFile {

  /** How many characters or bytes of a file are examined. */
  static final int HEAD = 1 << 13;

  private static final int QUOTED = 40;
  private static final String PASTED =
      " Pass it to why, run, show or advise as an argument of its own, as a plain file.";

  /** What can describe a real machine. */
  public static final String PASTABLE =
      "a log (dmesg, the journal or syslog), /proc/meminfo, PSI or cgroup files, the output of"
          + " free, vmstat, sar, top, zramctl, swapon or kubectl describe, sysctls,"
          + " zram-generator.conf, a systemd unit, a pod's YAML or a Compose file";

  /** The top-level keys of experiments, sweeps and curves. */
  public static final String SECTIONS =
      ""
          + "machine|groups|devices|swap|processes|swapoff|builds|objects|files|kernel|readahead|zswap|vm|seed|jitter|init|experiment|axes|curve";

  private static final Pattern HOCON =
      Pattern.compile(
          "(?m)^[ \\t]*+(\\{|include [\"a-z]|[\"\\w.-]++[ \\t]*+[={]|\"?("
              + SECTIONS
              + ")\"?[ \\t]*+[.:])");

  /** A format, a pattern that is found in the text without its comments, and what to do instead. */
  private record Signature(String name, Pattern pattern, String advice) {
    Signature(String name, String regex, String advice) {
      this(name, Pattern.compile(regex, Pattern.MULTILINE), advice);
    }
  }

  private static final Signature MEMINFO =
      new Signature("/proc/meminfo", "^(Mem|Swap)(Total|Free): +[0-9]+ kB", PASTED);

  private static final List<Signature> SIGNATURES =
      List.of(
          MEMINFO,
          new Signature("the output of zramctl", "^NAME .*DISKSIZE", PASTED),
          new Signature("/proc/swaps", "^Filename\\s+Type\\s+Size", PASTED),
          new Signature("the output of swapon", "^NAME +TYPE +SIZE", PASTED),
          new Signature("the output of free", "^ *total +used +free", PASTED),
          new Signature("the output of vmstat", "^procs -+memory", PASTED),
          new Signature("/proc/vmstat", "^(nr_free_pages|pswpin) [0-9]+$", PASTED),
          new Signature("a pressure file (PSI)", "^some avg10=", PASTED),
          new Signature(
              "a log",
              "^\\[ *\\d+\\.\\d{6}] |\\A[^=\"\\n]{0,20}\\d\\d:\\d\\d:\\d\\d[^,\\n]{0,80}[\\]:] |invoked oom-killer",
              PASTED),
          new Signature("a zram-generator configuration (INI)", "\\A\\[zram[0-9]+]$", PASTED),
          new Signature("an INI file", "\\A\\[[\\w .:-]+]\\n[\\w.-]+ *(=|$)", ""),
          new Signature("an event log", "\\A\\{\"ns\":", " Use 'faultline explain' to read it."),
          new Signature("JSON Lines", "\\A\\{\".*}\\n\\{\"", ""),
          new Signature("a JSON array", "\\A\\[\\s*+([\\[\\]{\"]|[-\\w.]++\\s*+(,|]$)|\\z)", ""),
          new Signature("HTML or XML", "\\A<[!?a-zA-Z]", ""));

  private ForeignFile() {}

  /**
   * Refuses a text that could not be parsed, unless it seems to be HOCON.
   *
   * @throws ConfigError that says what the text looks like
   */
  static void refuseUnlessHocon(Path file, String text) {
    if (text.startsWith("#!")) {
      throw refusal(file, "a script", " To record a program, run 'faultline trace -- COMMAND'.");
    }
    List<String> lines = content(text);
    String content = String.join("\n", lines);
    for (Signature signature : SIGNATURES) {
      if (signature.pattern().matcher(content).find()) {
        throw refusal(file, signature.name(), signature.advice());
      }
    }
    if (lines.isEmpty() || HOCON.matcher(content).find()) {
      return;
    }
    String first = lines.get(0);
    String quoted =
        " (it starts with \""
            + first.substring(0, Math.min(first.length(), QUOTED)).replaceAll("\\p{Cntrl}", " ")
            + "\")";
    Optional<String> kind = tabular(lines);
    if (kind.isPresent() || !HoconFile.hasExtension(file.toString())) {
      throw refusal(
          file,
          kind.orElse("plain text") + quoted,
          " It is neither an experiment nor a trace that Faultline recognizes. "
              + Traces.EXAMPLE
              + (kind.isPresent() ? " To read other columns, name them with --columns." : ""));
    }
  }

  /**
   * Refuses a text that happens to be valid HOCON but is something else.
   *
   * @throws ConfigError that says what the text looks like
   */
  public static void refuseLookalike(Path file, String text, ConfigObject parsed) {
    String content = String.join("\n", content(text));
    if (parsed.containsKey("experimentSha256")) {
      throw refusal(
          file,
          "the JSON results of a run",
          " To repeat that run, use the experiment.conf from its --out directory.");
    }
    if (parsed.isEmpty() || parsed.keySet().stream().anyMatch(key -> key.matches(SECTIONS))) {
      return;
    }
    if (MEMINFO.pattern().matcher(content).find()) {
      throw refusal(file, MEMINFO.name(), MEMINFO.advice());
    }
    if (parsed.containsKey("fio version")) {
      throw refusal(file, "the JSON output of fio", " Use 'faultline fit-device' to read it.");
    }
    if (content.matches("(?s)\\{\\s*\".*")) {
      throw refusal(file, "JSON from another program", "");
    }
  }

  /**
   * Refuses a file that could not be decoded, unless it seems to be text in another encoding.
   *
   * @throws ConfigError if it has control characters that no text has
   */
  static void refuseIfBinary(Path file) {
    if (!Files.isRegularFile(file)) {
      return; // a pipe cannot be read again
    }
    try (InputStream in = Files.newInputStream(file)) {
      for (byte one : in.readNBytes(HEAD)) {
        if (one > 0 && one < '\b') {
          throw refusal(file, "binary data", "");
        }
      }
    } catch (IOException e) {
      throw new ConfigError("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  private static List<String> content(String text) {
    return text.substring(0, Math.min(text.length(), HEAD))
        .lines()
        .map(String::stripTrailing)
        .filter(line -> !line.matches("\\s*((#|//|;).*)?"))
        .toList();
  }

  /** What rows of fields are. The last row is left out, because it may be cut off. */
  private static Optional<String> tabular(List<String> lines) {
    List<String> rows = lines.subList(0, Math.max(Math.min(2, lines.size()), lines.size() - 1));
    for (String separator : List.of(",", ";", "\t")) {
      int columns = rows.get(0).split(separator, -1).length;
      if (rows.size() > 1
          && columns > 1
          && rows.stream().allMatch(row -> row.split(separator, -1).length == columns)) {
        return Optional.of("a CSV table without an address or page column");
      }
    }
    Pattern address = Pattern.compile("\\b(0x)?(?=[a-fA-F]{0,15}[0-9])[0-9a-fA-F]{3,}\\b");
    long withAddress = rows.stream().filter(row -> address.matcher(row).find()).count();
    return 2 * withAddress > rows.size()
        ? Optional.of("a trace in an unsupported format")
        : Optional.empty();
  }

  private static ConfigError refusal(Path file, String kind, String advice) {
    return new ConfigError(
        file
            + " looks like "
            + kind
            + ", which is not accepted here."
            + advice
            + "\nFaultline reads experiments, sweeps and curves in HOCON ('faultline show"
            + " mixed' prints an example), and traces in these formats: "
            + String.join(", ", Traces.formats())
            + ". For a real machine, give why or advise "
            + PASTABLE
            + ".");
  }
}
