package io.faultline.study.output;

import io.faultline.trace.TextFile;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * What a command writes, and which existing files it may replace. {@link Checksums} show whether a
 * file has changed. Its beginning, or the JSON next to it, shows which command it belongs to.
 */
public enum ResultFiles {
  RUN(
      edited("experiment\\.conf"),
      begins("summary\\.json", "\\{\\s+\"version\" : \"[^\"]*\",\\s+\"experiment\" : "),
      begins("vmstat", "nr_inactive_anon [0-9]+\n"),
      begins("swaps", "Filename\tType\tSize\tUsed\tPriority\n"),
      begins("zswap", "[a-z_]+ [0-9]+\n"),
      begins("report\\.html", "<!DOCTYPE html>\n<html lang=\"en\"(?s:.*) - Faultline</title>"),
      begins(
          "clusters\\.csv",
          "area,cluster,order,vma,whole_pages,leftover_pages,single_pages[,\r\n]"),
      begins("folios\\.csv", "size,pages,anon_fault_alloc,"),
      begins("latency\\.csv", "task,from_ns,to_ns,faults[,\r\n]"),
      begins("ledger\\.csv", "matrix,from,spent_by,hits[,\r\n]"),
      begins("pressure\\.csv", "cgroup,from_ns,to_ns,some_ns,full_ns[,\r\n]"),
      begins("queue\\.csv", "device,from_ns,to_ns,mean_requests[,\r\n]"),
      begins("slots\\.csv", "moment,area,first_slot,slots,vma[,\r\n]"),
      begins("window\\.csv", "task,from_ns,to_ns,calls,window_pages,mean_window[,\r\n]")),
  COMPARE(
      begins("compare\\.json", "\\{\\s+\"experiment\" : \"[^\n]*\",\\s+\"seeds\" : [0-9]"),
      beside("compare\\.txt", "compare.json"),
      runs(),
      chart("distribution(-[0-9]+)?\\.svg")),
  /** A comparison of base against patched. */
  TABLE(
      begins("table\\.json", "\\{\\s+\"seeds\" : [0-9]+,\\s+\"interleavings\" : "),
      begins("table\\.(txt|md|mail)", "Patched(: |,\\s|\\s+\\()"),
      // A headline can begin with any task's name, so only its checksum identifies such a table.
      new Kind(Pattern.compile("table\\.(txt|md|mail)"), file -> false, true),
      begins("table\\.csv", "workload,settings,metric,unit,base,patched,"),
      runs(),
      begins("league-experiments\\.json", "\\{\\s+\"experiments\" : "),
      leagueTable(),
      leagueFigure()),
  /** The league of a sweep. */
  LEAGUE(leagueTable(), leagueFigure()),
  CURVE(
      begins("curve\\.json", "\\{\\s+\"title\" : \"[^\n]*\",\\s+\"experiment\" : "),
      beside("curve\\.txt", "curve.json"),
      begins("curve\\.csv", "x,stated,line,[^,\n]+,low,high,seeds[,\r\n]"),
      mapTable("curve\\.csv"),
      mapFigure("curve\\.svg"),
      chart("curve\\.svg"),
      chart("major-faults\\.svg")),
  /** The map of a sweep. */
  MAP(
      begins("map\\.json", "\\{\\s+\"title\" : \"[^\n]*\",\\s+\"experiment\" : "),
      mapTable("map\\.csv"),
      mapFigure("map\\.svg")),
  /** The long table, which several commands write. */
  LONG(
      begins(
          "long\\.csv",
          "workload,settings,seed,metric,unit,value,interleaving,version,format[,\n]")),
  /** The page that both kinds of comparison write. */
  PAGE(
      begins(
          "comparison\\.html",
          "<!DOCTYPE html>\n<html lang=\"en\"(?s:.*)<title>Emulated comparison: ")),

  REPRODUCE(
      begins("reproduce\\.json", "\\{\\s+\"name\" : \"[^\n]*\",\\s+\"scale\" : [0-9]"),
      beside("reproduce\\.txt", "reproduce.json"),
      chart("reproduce\\.svg")),
  SEARCH(
      // SearchLog checks search.jsonl. The first wording of search.txt is that of earlier releases.
      begins("search\\.txt", "[0-9]+ mixtures drawn, |Tried [0-9]+ random workload"),
      begins("(vma|global)-faster-[0-9]+\\.conf", "# The slowest task is [0-9.]+ times as fast")),
  LOSS_SEARCH(
      begins("search\\.txt", "Tried [0-9]+ random workload"),
      sealed("(loss|kill|failure)\\.conf|(Loss|Kill|Failure)Test\\.java")),
  TUNING(begins("search\\.txt", "(?s:.*)\nTried (all )?[0-9]+ candidate")),
  KERNEL_SEARCH(
      begins("search\\.txt", "Tried [0-9]+ random workload"),
      sealed(
          "([0-9a-f]{12}|(rules|patches)\\..+)-(kills|time|less-pressure|more-pressure)(-over-budget)?\\.conf"),
      sealed("workload-[0-9]+-over-budget\\.conf")),

  /** Scripts are never replaced, because the undo script of an applied change is still needed. */
  ADVISE(new Kind(Pattern.compile("(try|persist|undo)\\.sh|advice\\.json"), file -> false)),
  SWEEP(
      begins("results\\.csv", "run\\.point,(?![^\n]*,run\\.format[^\n])"), // the last column
      beside("results\\.parquet", "status.json"),
      begins("runs\\.jsonl", "\\{\"point\":[0-9]"),
      begins("status\\.json", "\\{\\s+\"phase\" : ")),
  /** A file of any name. */
  EVENTS(begins(".*", "\\{\"ns\":[0-9]+,\"seq\":[0-9]+,")),
  /** A file of any name, which may be compressed. */
  PERFETTO(new Kind(Pattern.compile("(?s).*"), ResultFiles::isTrace)),
  /** A file of any name. */
  VALIDATE(begins(".*", "\\{\\s+\"(rows|traces)\" : \\[")),
  /** A file of any name. */
  STORY(begins(".*", "<!DOCTYPE html>\n<html lang=\"en\"(?s:.*)<title>" + ResultFiles.STORY_TITLE)),
  /** A file of any name. */
  CALIBRATE(begins(".*", "# Written by faultline calibrate "));

  /** The name in the first packet of a Perfetto trace, by which such a file is recognized. */
  public static final String FIRST_TRACK = "Faultline machine";

  /** The class of the root element of a map, by which such a file is recognized. */
  public static final String MAP_CLASS = "faultline-map";

  /** The same for the figure of a league. */
  public static final String LEAGUE_CLASS = "faultline-league";

  /** How the title of a saved story begins, by which such a file is recognized. */
  public static final String STORY_TITLE = "Emulated interleaving: ";

  private static final int BEGINNING = 16_384;

  private static final Pattern EXPERIMENT_HASH =
      Pattern.compile("\"experimentSha256\" : \"([0-9a-f]{64})\"");

  /** Files for people, which show what the JSON and CSV files next to them hold. */
  private static final Pattern VIEW = Pattern.compile(".*\\.(html|svg|txt|md|mail)");

  /** The lines of JSON in which two executions of one study can differ. */
  private static final Pattern INCIDENTAL = Pattern.compile("(?m)^ *\"(wallNanos|command)\" : .*");

  @SuppressWarnings("ImmutableEnumChecker") // neither the patterns nor what tells has any state
  private final List<Kind> kinds;

  ResultFiles(Kind... kinds) {
    this.kinds = List.of(kinds);
  }

  /** What is known about an existing file that has the name of a result. */
  public enum Origin {
    /** It is as Faultline wrote it, or it holds nothing that could be lost. */
    INTACT,
    /** It looks like a result, but has no checksum. */
    UNVERIFIED,
    EDITED,
    FOREIGN;

    boolean mayReplace() {
      return this == INTACT || this == UNVERIFIED;
    }

    String refusal(Path file) {
      return " would replace "
          + Failures.oneLine(file.toString())
          + (this == EDITED
              ? ", which has been edited since Faultline wrote it"
              : ", which Faultline did not write or which has been edited");
    }
  }

  /**
   * A name, and what tells whether a file that has it is Faultline's.
   *
   * @param bySibling whether that needs another file, which a checksum makes unnecessary
   */
  private record Kind(Pattern name, Telling telling, boolean bySibling) {
    Kind(Pattern name, Telling telling) {
      this(name, telling, false);
    }
  }

  @FunctionalInterface
  private interface Telling {

    boolean isFaultlines(Path file) throws IOException;
  }

  private static Kind begins(String name, String beginning) {
    Pattern pattern = Pattern.compile(beginning);
    return new Kind(Pattern.compile(name), file -> pattern.matcher(beginning(file)).lookingAt());
  }

  /** Either kind of comparison can follow the other. */
  private static Kind runs() {
    return begins(
        "runs\\.csv",
        "[^\n]*run\\.seed,run\\.interleaving,run\\.failure|workload,side,settings,run\\.seed,");
  }

  private static Kind chart(String name) {
    return begins(name, "<\\?xml [^\n]*\n<!DOCTYPE svg [^\n]*\n<svg font-family=\"sans-serif\" ");
  }

  private static Kind mapTable(String name) {
    return begins(name, "[^\n]*,first,second,metric,first_mean,second_mean,ratio,");
  }

  private static Kind mapFigure(String name) {
    return begins(name, "<svg class=\"" + MAP_CLASS + "\" ");
  }

  private static Kind leagueTable() {
    return begins("league\\.csv", "rank,name,mean,low,high,real_mean,");
  }

  private static Kind leagueFigure() {
    return begins("league\\.svg", "<svg class=\"" + LEAGUE_CLASS + "\" ");
  }

  private static Kind beside(String name, String json) {
    return new Kind(
        Pattern.compile(name),
        file -> {
          Path other = file.resolveSibling(json);
          return Files.isRegularFile(other)
              && Arrays.stream(values()).anyMatch(r -> r.has(other, false));
        },
        true);
  }

  private static Kind edited(String name) {
    return new Kind(
        Pattern.compile(name),
        file -> {
          Path summary = file.resolveSibling("summary.json");
          if (!Files.isRegularFile(summary)) {
            return false;
          }
          Matcher hash = EXPERIMENT_HASH.matcher(beginning(summary));
          return hash.find() && hash.group(1).equals(Checksums.sha256(file));
        },
        true);
  }

  private static Kind sealed(String name) {
    return new Kind(
        Pattern.compile(name),
        file -> {
          String text = beginning(file);
          String body = text.substring(0, text.lastIndexOf('\n', text.length() - 2) + 1);
          return text.equals(seal(body, "#")) || text.equals(seal(body, "//"));
        });
  }

  /**
   * A text of less than 16 KiB with a last line that shows whether it has been edited.
   *
   * @param comment what starts a comment in its language
   */
  public static String seal(String text, String comment) {
    String hash = DigestUtils.sha256Hex(text).substring(0, 16);
    return text + comment + " Faultline replaces this file only if it is unchanged: " + hash + "\n";
  }

  /** Whether a file has a name that is among these. */
  public boolean names(Path file) {
    return kinds.stream().anyMatch(kind -> kind.name().matcher(name(file)).matches());
  }

  /** Whether this command adds a file to its results unless the user has one of that name. */
  boolean adds(Path file) {
    return (EnumSet.of(COMPARE, TABLE, CURVE, SWEEP).contains(this) && LONG.names(file))
        || (EnumSet.of(COMPARE, TABLE).contains(this) && PAGE.names(file));
  }

  Checksums checksums(Path file) {
    return isSingleFile() ? Checksums.beside(file) : Checksums.in(file.resolveSibling(""));
  }

  private boolean isSingleFile() {
    return EnumSet.of(EVENTS, PERFETTO, VALIDATE, STORY, CALIBRATE).contains(this);
  }

  /**
   * Whether an old file has results that a new one with other bytes lacks. Runs are reproducible,
   * so this tells studies apart by whatever matters, be it a setting, a class or the build. A sweep
   * decides by its plan instead, except for a long table that may be another command's. A test
   * draws its story anew each time.
   */
  boolean isOfAnotherStudy(Path old, Path replacement) throws IOException {
    if (this == SWEEP) {
      Path directory = old.resolveSibling("");
      return adds(old)
          && (!Files.exists(directory.resolve("results.csv"))
              || COMPARE.hasData(directory)
              || CURVE.hasData(directory));
    }
    if (!isWrittenAtOnce()) {
      return this != STORY;
    }
    if (name(old).endsWith(".json")) {
      return !essentials(old).equals(essentials(replacement));
    }
    return !VIEW.matcher(name(old)).matches() || !hasData(old.resolveSibling(""));
  }

  private boolean hasData(Path directory) throws IOException {
    return resultIn(directory).stream().anyMatch(file -> name(file).endsWith(".json"));
  }

  private static String essentials(Path json) throws IOException {
    return INCIDENTAL.matcher(TextFile.lenient(Files.readAllBytes(json))).replaceAll("");
  }

  /** Whether a result is several files, all of which come in one replacement. */
  boolean isWrittenAtOnce() {
    return EnumSet.of(RUN, COMPARE, TABLE, CURVE, MAP, LEAGUE, REPRODUCE).contains(this);
  }

  /** The files of a directory that an earlier execution of this command has written. */
  List<Path> resultIn(Path directory) throws IOException {
    Set<ResultFiles> forms =
        this == COMPARE || this == TABLE ? EnumSet.of(COMPARE, TABLE) : EnumSet.of(this);
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(file -> file.toFile().length() > 0)
          .filter(file -> forms.stream().anyMatch(form -> form.wrote(file)))
          .toList();
    }
  }

  private boolean wrote(Path file) {
    return (names(file) || adds(file)) && origin(file).mayReplace();
  }

  /** Judges an existing file by its content. An unreadable file is foreign. */
  public Origin origin(Path file) {
    if (adds(file)) {
      return (LONG.names(file) ? LONG : PAGE).origin(file);
    }
    try {
      if (!Files.isRegularFile(file)) {
        return Origin.FOREIGN;
      }
      if (Files.size(file) == 0 || isProgress(file)) {
        return Origin.INTACT;
      }
      return switch (checksums(file).state(file)) {
        case CHANGED -> Origin.EDITED;
        case UNCHANGED -> has(file, true) ? Origin.INTACT : Origin.FOREIGN;
        case UNRECORDED -> has(file, false) ? Origin.UNVERIFIED : Origin.FOREIGN;
      };
    } catch (IOException e) {
      return Origin.FOREIGN;
    }
  }

  /**
   * A running sweep keeps rewriting its status. That becomes a result when it gets the evidence.
   */
  private boolean isProgress(Path file) throws IOException {
    return this == SWEEP
        && name(file).equals("status.json")
        && has(file, false)
        && !TextFile.lenient(Files.readAllBytes(file)).contains("\"evidence\" : ");
  }

  private boolean has(Path file, boolean unchanged) {
    for (Kind kind : kinds) {
      try {
        if (kind.name().matcher(name(file)).matches()
            && ((unchanged && kind.bySibling()) || kind.telling().isFaultlines(file))) {
          return true;
        }
      } catch (IOException e) {
        return false; // what cannot be read is not known to be ours
      }
    }
    return false;
  }

  private static boolean isTrace(Path file) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      in.mark(2);
      boolean gzip = (in.read() | (in.read() << Byte.SIZE)) == GZIPInputStream.GZIP_MAGIC;
      in.reset();
      try (InputStream plain = gzip ? new GZIPInputStream(in) : in) {
        String start = new String(plain.readNBytes(64), StandardCharsets.ISO_8859_1);
        return start.matches("(?s)\n.P\\x01.{9}" + FIRST_TRACK + ".*");
      }
    }
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  private static String beginning(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return TextFile.lenient(in.readNBytes(BEGINNING));
    }
  }
}
