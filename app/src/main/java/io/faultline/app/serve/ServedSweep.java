package io.faultline.app.serve;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.faultline.config.ConfigError;
import io.faultline.config.sweep.SweepSpec;
import io.faultline.study.output.Failures;
import io.faultline.study.output.Unfinished;
import io.faultline.sweep.SweepStatus;
import io.faultline.sweep.Throughput;
import io.faultline.sweep.partial.UnfinishedSweep;
import io.faultline.sweep.results.StoredStatus;
import io.faultline.sweep.results.SweepDirectory;
import io.faultline.sweep.results.SweepEvidence;
import io.faultline.sweep.results.SweepTable;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directory of a sweep, finished or not. It keeps the rows that it has read, because a page
 * asks every second.
 */
final class ServedSweep {

  /**
   * How far it is.
   *
   * @param state {@code running}, {@code stopped} or {@code finished}
   * @param revision changes whenever the results may have
   * @param sentence what is going on, or what to do
   * @param points 0 if the sweep has not said it
   */
  record Progress(
      String state,
      String revision,
      String sentence,
      int points,
      int done,
      int failed,
      @Nullable Double runsPerSecond,
      @Nullable Long secondsLeft,
      List<SweepStatus.Node> nodes) {}

  /** The rows stay in the server, so they may be larger than a file that the page gets. */
  private static final long MOST_BYTES = 512 << 20;

  private final Path directory;
  private final Folders folders;
  private final Throughput ofParts = new Throughput();
  private @Nullable UnfinishedSweep follower;
  private @Nullable SweepTable finished;
  private String finishedRevision = "";

  ServedSweep(Path directory, Folders folders) {
    this.directory = directory;
    this.folders = folders;
  }

  /** Whether a directory has an unfinished sweep, none of whose files is a link to the outside. */
  static boolean isUnfinishedIn(Path directory, Folders folders) {
    return Stream.of(SweepDirectory.STATUS, "journal", "parts")
            .anyMatch(name -> Files.exists(directory.resolve(name), LinkOption.NOFOLLOW_LINKS))
        && files(directory).stream()
            .allMatch(file -> !Files.isSymbolicLink(file) || folders.isInside(file))
        && UnfinishedSweep.isIn(directory);
  }

  private static List<Path> files(Path directory) {
    List<Path> all = new ArrayList<>();
    for (String folder : List.of("", "journal", "parts")) {
      try (Stream<Path> listed = Files.list(directory.resolve(folder))) {
        listed.forEach(all::add);
      } catch (IOException | UncheckedIOException missing) {
        // A sweep has either a journal or parts, or neither if a cluster runs it.
      }
    }
    return all;
  }

  Path directory() {
    return directory;
  }

  Progress progress() {
    Optional<UnfinishedSweep.Look> look = look();
    Optional<SweepStatus> status = status();
    if (look.isEmpty()) {
      int points = status.map(SweepStatus::points).orElse(0);
      int failed = status.map(SweepStatus::failed).orElse(0);
      String sentence = "These are its final results.";
      return new Progress(
          "finished", revision(), sentence, points, points, failed, null, null, List.of());
    }
    Unfinished read = look.get().progress();
    boolean inParts =
        read.state() == Unfinished.State.PARTS_RUNNING
            || read.state() == Unfinished.State.PARTS_STOPPED;
    Optional<SweepStatus> own = status.filter(it -> !inParts && it.points() == read.runs());
    Optional<SweepStatus> live = own.filter(any -> read.state() == Unfinished.State.RUNNING);
    // The status is written more often than the rows are.
    int done = Math.max(read.done(), own.map(SweepStatus::done).orElse(0));
    Double perSecond = live.map(SweepStatus::runsPerSecond).orElse(null);
    Long left = live.map(SweepStatus::secondsLeft).orElse(null);
    if (inParts) { // They have no coordinator that measures the rate.
      synchronized (ofParts) {
        ofParts.see(
            System.nanoTime(), done, read.state() == Unfinished.State.PARTS_RUNNING ? 1 : 0);
        perSecond = ofParts.perSecond();
        left = ofParts.secondsFor(read.runs() - done);
      }
    }
    boolean running =
        read.state() == Unfinished.State.RUNNING || read.state() == Unfinished.State.PARTS_RUNNING;
    return new Progress(
        running ? "running" : "stopped",
        read.toString() + look.get().table().isPresent(),
        !inParts && running && done > 0 && done == read.runs()
            ? "It is writing its results."
            : read.outlook(),
        read.runs(),
        done,
        own.map(SweepStatus::failed)
            .orElseGet(() -> look.get().table().map(SweepSlices::failed).orElse(0)),
        perSecond,
        left,
        live.map(SweepStatus::nodes).orElse(List.of()));
  }

  /** The rows so far; empty if an unfinished sweep has none. */
  Optional<SweepTable> rows() {
    return look().map(UnfinishedSweep.Look::table).orElseGet(() -> Optional.of(results()));
  }

  SweepTable table() {
    return rows().orElseThrow(() -> new ConfigError(directory + " has no finished runs yet"));
  }

  /** What its runs are made from. */
  SweepSpec definition() {
    Optional<UnfinishedSweep.Look> look = look();
    if (look.isPresent()) {
      return look.get().spec().orElseThrow(MapSource::noSuchCell);
    }
    Path status = statusFile();
    if (status != null
        && FinishedWork.json(status).get(SweepEvidence.DEFINITION) instanceof ObjectNode stored) {
      return parsed(stored.toString());
    }
    throw new ConfigError(
        "%s does not contain the sweep's experiment, as in release 0.5.0 and earlier; run the sweep again with --fresh"
            .formatted(directory.resolve(SweepDirectory.STATUS)));
  }

  private static SweepSpec parsed(String text) {
    try {
      StoredText.checkAll(
          Streams.tree(ConfigFactory.parseString(StoredText.checked(text)).root().unwrapped()));
    } catch (ConfigException e) {
      throw new ConfigError("the stored definition of this sweep is damaged", e);
    }
    return SweepSpec.parse(text);
  }

  /** Empty if it is finished. */
  private Optional<UnfinishedSweep.Look> look() {
    Folders.Work work = folders.workIn(directory).orElse(null);
    if (work != Folders.Work.UNFINISHED && work != Folders.Work.SWEEP) {
      throw new Refusal(
          Refusal.UNKNOWN, Failures.oneLine(directory.toString()) + " contains no sweep");
    }
    synchronized (this) {
      if (work == Folders.Work.SWEEP) {
        follower = null;
        return Optional.empty();
      }
      checkSize(files(directory).stream().filter(UnfinishedSweep::hasRows));
      finished = null;
      if (follower == null) {
        follower = new UnfinishedSweep(directory, plan -> parsed(plan.text()));
      }
      return Optional.of(follower.look());
    }
  }

  private synchronized SweepTable results() {
    Path file = folders.checked(directory.resolve(SweepDirectory.CSV));
    String revision = revision();
    if (finished == null || !revision.equals(finishedRevision)) {
      checkSize(Stream.of(file));
      finished = null;
      SweepTable table =
          SweepTable.read(file, statusFile(), List.of(SweepTable.POINT, SweepTable.SEED));
      if (table.metrics().isEmpty()) {
        throw new ConfigError(file + " has no rows with metrics");
      }
      finished = table;
      finishedRevision = revision;
    }
    return finished;
  }

  private void checkSize(Stream<Path> rows) {
    if (rows.map(Path::toFile).mapToLong(File::length).sum() > MOST_BYTES) {
      throw new Refusal(
          Refusal.TOO_LARGE,
          "the rows in %s are larger than the web UI's limit of 512 MiB; use 'faultline report' instead"
              .formatted(Failures.oneLine(directory.toString())));
    }
  }

  private String revision() {
    return Stream.concat(
            Stream.of(directory.resolve(SweepDirectory.CSV)), Stream.ofNullable(statusFile()))
        .map(Path::toFile)
        .map(file -> file.lastModified() + " " + file.length())
        .toList()
        .toString();
  }

  /** A link is not followed, because it could lead out of the folders that are served. */
  private @Nullable Path statusFile() {
    Path status = directory.resolve(SweepDirectory.STATUS);
    if (!Files.isRegularFile(status, LinkOption.NOFOLLOW_LINKS)) {
      return null;
    }
    FinishedWork.checkSize(status);
    return status;
  }

  private Optional<SweepStatus> status() {
    return statusFile() == null ? Optional.empty() : StoredStatus.in(directory).status();
  }
}
