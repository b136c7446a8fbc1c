package io.faultline.validation.record;

import io.faultline.study.output.Failures;
import io.faultline.study.output.ResultDirectory;
import io.faultline.validation.record.ChangePair.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** A directory with a recording for each {@link ChangePair}, and the list of replaced pairs. */
final class ChangeRecordings {

  /** More failures in a row would point to the host. */
  private static final int MOST_RESERVES = 2;

  private final Path directory;
  private final Path replaced;

  ChangeRecordings(Path directory) {
    this.directory = directory;
    this.replaced = directory.resolve("replaced.tsv");
  }

  /** Runs both sides in QEMU. The result has no console, which would be the largest file. */
  static TimedRecording enact(ChangePair pair, List<Long> seeds, Consumer<String> notes) {
    ChangePair.Sides sides = pair.sides();
    Duration timeout = Duration.ofMinutes(pair.source() == Source.HUNT ? 3 : 6);
    TimedRecording whole =
        new Recorder(null, timeout, notes)
            .record(sides.base(), List.of("", sides.setting()), seeds);
    return new TimedRecording(whole.experiment(), whole.runs(), "", GuestTrace.NONE);
  }

  /** The pair itself, or the reserve that has replaced it. */
  ChangePair current(ChangePair pair) throws IOException {
    return isReplaced(pair) ? current(pair.reserve()) : pair;
  }

  /**
   * Records a pair or its reserve, unless that is done. Threads may record different pairs.
   *
   * @throws GuestFailure if the last reserve fails too
   */
  void complete(ChangePair first, Function<ChangePair, TimedRecording> guest) throws IOException {
    ChangePair pair = first;
    for (int reserves = 0; !TimedRecording.isIn(directory.resolve(pair.name())); reserves++) {
      if (!isReplaced(pair)) {
        Path own = directory.resolve(pair.name());
        try {
          guest.apply(pair).write(ResultDirectory.at(own.toString()));
          Files.deleteIfExists(own.resolve("tasks.csv"));
          return;
        } catch (GuestFailure e) {
          boolean ofHost =
              e.getCause() instanceof IOException || e.getCause() instanceof InterruptedException;
          if (ofHost || reserves >= MOST_RESERVES) {
            throw e;
          }
          replace(pair, Failures.oneLine(e.getMessage()));
        }
      }
      pair = pair.reserve();
    }
  }

  private synchronized boolean isReplaced(ChangePair pair) throws IOException {
    return Files.exists(replaced) && Files.readString(replaced).contains("\n" + pair.name() + "\t");
  }

  private synchronized void replace(ChangePair pair, String reason) throws IOException {
    String header = Files.exists(replaced) ? "" : "pair\treserve\treason\n";
    Files.writeString(
        replaced,
        header + String.join("\t", pair.name(), pair.reserve().name(), reason) + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }
}
