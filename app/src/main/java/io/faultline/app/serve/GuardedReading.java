package io.faultline.app.serve;

import io.faultline.config.ConfigError;
import io.faultline.config.ExperimentReader;
import io.faultline.config.hocon.HoconFile;
import io.faultline.config.hocon.InputLimits;
import io.faultline.study.output.Failures;
import io.faultline.trace.TraceError;
import io.faultline.trace.Traces;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Reads an experiment with its included files and traces, inside the served directories.
 *
 * <p>A parser's error quotes what it could not read, and a served directory may hold anything. So
 * an error about a file is passed on only if both its name and its content are those of an input.
 * Neither is enough alone: other programs have {@code .conf} files, and prose can look like a
 * trace.
 */
final class GuardedReading {

  /** Keys such as {@code seed} and {@code files} are left out, because many programs have them. */
  private static final Pattern EXPERIMENT =
      Pattern.compile(
          "(?m)^[\\h{]*\"?((machine|processes|builds|swap|zswap|readahead|vm|axes|curve)\"?\\h*(\\.\\w|[=:]?\\h*\\{)"
              + "|kernel\"?\\h*[=:]\\h*\"?[0-9]+\\.|include\\h.*\"/?io/faultline/)");

  private static final Pattern TRACE_NAME =
      Pattern.compile(".*\\.(trace|capture)(\\.(gz|xz|zst|zip))?");

  private final Folders folders;
  private final List<Path> opened = new ArrayList<>();

  private GuardedReading(Folders folders) {
    this.folders = folders;
  }

  /**
   * The result of a reading, which shows each file to the given guard before it looks for it.
   *
   * @throws Refusal or {@link ConfigError}, with what is wrong
   */
  static <T> T of(Folders folders, Function<Consumer<Path>, T> reading) {
    return new GuardedReading(folders).result(reading);
  }

  /** The same for a reader, whose later errors can then be shown as they are. */
  static ExperimentReader reader(
      Folders folders, Function<Consumer<Path>, ExperimentReader> reading) {
    GuardedReading guarded = new GuardedReading(folders);
    ExperimentReader reader = guarded.result(reading);
    try {
      if (!guarded.unknown().isEmpty()) {
        reader.read();
      }
    } catch (ConfigError | TraceError wrong) {
      guarded.withhold(wrong); // Otherwise, pasted files may still complete the experiment.
    }
    return reader;
  }

  private <T> T result(Function<Consumer<Path>, T> reading) {
    try {
      return reading.apply(
          file -> {
            folders.guard(file);
            opened.add(file);
          });
    } catch (ConfigError | TraceError wrong) {
      withhold(wrong);
      throw wrong;
    }
  }

  /** Throws another error if this one may be about a file that is not known to be an input. */
  private void withhold(RuntimeException wrong) {
    String message = String.valueOf(wrong.getMessage());
    List<Path> named =
        opened.stream()
            .filter(file -> message.contains(String.valueOf(file.getFileName())))
            .toList();
    for (Path file : unknown()) {
      if (named.isEmpty() || named.contains(file)) {
        if (HoconFile.hasExtension(file.toString())
            && file.toFile().length() > InputLimits.MOST_BYTES) {
          throw new ConfigError(
              Failures.oneLine(file.toString()) + ": " + EditedTexts.tooLarge().getMessage(),
              wrong);
        }
        throw new ConfigError(
            Failures.oneLine(file.toString())
                + " is not a valid experiment or trace. The web UI does not quote such a file,"
                + " so use 'faultline run' to see what is wrong.",
            wrong);
      }
    }
  }

  private List<Path> unknown() {
    return opened.stream().filter(file -> Files.isRegularFile(file) && !isInput(file)).toList();
  }

  /** Whether a text has the keys of an experiment, a sweep or a curve. */
  static boolean looksLikeInput(String text) {
    return EXPERIMENT.matcher(text).find();
  }

  /** Whether a file may be quoted. */
  static boolean isInput(Path file) {
    try {
      return HoconFile.hasExtension(file.toString())
          ? looksLikeInput(ExperimentReader.textOf(file))
          : TRACE_NAME.matcher(file.toString()).matches() && Traces.recognises(file);
    } catch (ConfigError unreadable) {
      return false;
    }
  }
}
