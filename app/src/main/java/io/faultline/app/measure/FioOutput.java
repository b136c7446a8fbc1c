package io.faultline.app.measure;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.faultline.app.console.Failures;
import io.faultline.config.ConfigError;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A file that {@code fio --output-format=json} has written. */
final class FioOutput {

  private static final int MOST_BYTES = 64 << 20;
  private static final int MOST_PAGES_UNDER_WAY = 1 << 18;
  private static final Pattern START = Pattern.compile("^\\{", Pattern.MULTILINE);

  /** These have one request under way, whatever {@code iodepth} says. */
  private static final Set<String> SYNCHRONOUS =
      Set.of("sync", "psync", "vsync", "pvsync", "pvsync2", "mmap");

  private static final List<String> NOT_REPLAYED =
      List.of("rate", "rate_iops", "thinktime", "fsync", "fdatasync", "bssplit", "bsrange");

  private final Path file;
  private final JsonNode root;

  private FioOutput(Path file, JsonNode root) {
    this.file = file;
    this.root = root;
  }

  /**
   * The jobs of a file, at least one; copies that ran at once count as one.
   *
   * @throws ConfigError if it cannot be read, or if any job did not measure the device alone
   */
  static List<FioJob> read(Path file) {
    return new FioOutput(file, json(file)).jobs();
  }

  private static String text(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MOST_BYTES + 1);
      if (bytes.length > MOST_BYTES) {
        throw new ConfigError(file + " is too large; the limit for fio output is 64 MiB");
      }
      boolean wide = bytes.length > 0 && (bytes[0] & 0xfe) == 0xfe;
      return new String(bytes, wide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
          .replace("\uFEFF", "")
          .strip();
    } catch (IOException e) {
      throw Failures.unreadable(file, e);
    }
  }

  /** fio prints its notes before the JSON, and its usual report, if asked to, behind it. */
  private static JsonNode json(Path file) {
    String text = text(file);
    Matcher start = START.matcher(text);
    if (!start.find()) {
      throw new ConfigError(file + " has no JSON; run fio with --output-format=json");
    }
    if (text.indexOf("\"fio version\"") != text.lastIndexOf("\"fio version\"")) {
      throw new ConfigError(file + " contains several fio reports; save each in a separate file");
    }
    try {
      return new ObjectMapper().readTree(text.substring(start.start()));
    } catch (JsonProcessingException e) {
      JsonLocation at = e.getLocation();
      long line =
          text.substring(0, start.start()).lines().count() + (at == null ? 1 : at.getLineNr());
      boolean cut =
          e.getOriginalMessage().contains("end-of-input")
              || (line >= text.lines().count() && !text.endsWith("}"));
      String cause = cut ? "is truncated" : "is invalid";
      throw new ConfigError(file + ":" + line + ": the JSON " + cause, e);
    }
  }

  private List<FioJob> jobs() {
    Map<Integer, FioJob> groups = new TreeMap<>();
    for (JsonNode entry : root.path("jobs")) {
      int group = entry.path("groupid").asInt();
      FioJob job = job(entry, entriesOf(group) == 1);
      FioJob beside = groups.get(group);
      if (beside != null) {
        job = together(beside, job);
      }
      groups.put(group, job);
      if ((double) job.streams() * job.depth() * job.pages() > MOST_PAGES_UNDER_WAY) {
        throw refused(job.name(), "has more than 1 GiB in flight; lower bs, iodepth or numjobs");
      }
    }
    if (groups.isEmpty()) {
      throw new ConfigError(file + " has no jobs; expected the output of fio --output-format=json");
    }
    return new ArrayList<>(groups.values());
  }

  private int entriesOf(int group) {
    int entries = 0;
    for (JsonNode entry : root.path("jobs")) {
      entries += entry.path("groupid").asInt() == group ? 1 : 0;
    }
    return entries;
  }

  private FioJob together(FioJob one, FioJob other) {
    if (one.random() != other.random()
        || one.pages() != other.pages()
        || one.depth() != other.depth()) {
      throw refused(
          other.name(), "ran concurrently with " + one.name() + "; separate them with stonewall");
    }
    return new FioJob(
        one.name(),
        one.random(),
        one.pages(),
        one.streams() + other.streams(),
        one.depth(),
        one.readIops() + other.readIops(),
        one.writeIops() + other.writeIops());
  }

  /** With {@code group_reporting}, the only entry of a group stands for all copies. */
  private FioJob job(JsonNode entry, boolean wholeGroup) {
    String name = Failures.oneLine(entry.path("jobname").asText("without a name"));
    if (entry.path("error").asInt() != 0) {
      throw refused(name, "failed with error " + entry.path("error").asInt());
    }
    double reads = entry.at("/read/iops").asDouble();
    double writes = entry.at("/write/iops").asDouble();
    if (!(reads >= 0 && writes >= 0 && reads + writes > 0 && Double.isFinite(reads + writes))) {
      throw refused(name, "did no reads or writes");
    }
    if (option(entry, "direct", "0").equals("0") && !option(entry, "buffered", "1").equals("0")) {
      throw refused(name, "measured the page cache; run fio with --direct=1");
    }
    if (option(entry, "ioengine", "").equals("null")) {
      throw refused(name, "has ioengine=null, which does no real I/O; run fio with libaio");
    }
    for (String option : NOT_REPLAYED) {
      if (!option(entry, option, "0").equals("0")) {
        throw refused(name, "has " + option + ", which is not emulated; remove that option");
      }
    }
    double kibPerSecond = entry.at("/read/bw").asDouble() + entry.at("/write/bw").asDouble();
    double pages = kibPerSecond / 4 / (reads + writes);
    if (pages < 0.9) {
      throw refused(name, "has requests smaller than a page; use bs=4k or more");
    }
    return new FioJob(
        name,
        option(entry, "rw", option(entry, "readwrite", "read")).startsWith("rand"),
        (int) Math.rint(pages),
        wholeGroup ? count(entry, name, "numjobs") : 1,
        SYNCHRONOUS.contains(option(entry, "ioengine", "psync"))
            ? 1
            : count(entry, name, "iodepth"),
        reads,
        writes);
  }

  private int count(JsonNode entry, String name, String option) {
    String text = option(entry, option, "1");
    if (!text.matches("[1-9][0-9]{0,5}")) {
      throw refused(
          name,
          "has "
              + option
              + "="
              + Failures.oneLine(text)
              + "; expected a whole number from 1 to 999999");
    }
    return Integer.parseInt(text);
  }

  private String option(JsonNode entry, String key, String otherwise) {
    return entry
        .path("job options")
        .path(key)
        .asText(root.path("global options").path(key).asText(otherwise));
  }

  private ConfigError refused(String job, String why) {
    return new ConfigError(file + ": the job " + job + " " + why);
  }
}
