package io.faultline.app.advise;

import io.faultline.app.console.ExperimentChoice;
import io.faultline.app.console.Failures;
import io.faultline.app.console.Printing;
import io.faultline.app.console.Progress;
import io.faultline.app.emulate.Emulator;
import io.faultline.config.BuildSpec;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.ProcessSpec;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Says what to set. */
@Command(
    name = "advise",
    description =
        "Tries what an administrator can set, and says what to type and what it brings to whom.",
    sortOptions = false,
    footer = {
      "",
      "faultline list names ready questions, such as zram-or-zswap. If zstd makes your pages four"
          + " times smaller, add --set machine.compression-ratio=4; lz4 and lzo follow from it.",
      "",
      "Ends with 0, with 1 if a run failed, with 2 if the input is wrong."
    })
public final class AdviseCommand implements Callable<Integer> {

  /** About what a search takes, for the line of progress. */
  private static final int USUAL_RUNS = 120;

  @Mixin private final ExperimentChoice choice = new ExperimentChoice();

  @Option(
      names = "--this-machine",
      description = "Take memory, swap and settings from /proc and /sys; writes this-machine.conf.")
  private boolean thisMachine;

  @Option(
      names = "--for",
      paramLabel = "PROCESS",
      description = "Whose time counts. Default: that of all alike.")
  private @Nullable String favoured;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description = "Fresh seeds that check the verdict, 2 to 1000. Default: ${DEFAULT-VALUE}.")
  private int seeds = 8;

  @Mixin private final Printing printing = new Printing();

  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter err = Objects.requireNonNull(spec).commandLine().getErr();
    if (seeds < 2 || seeds > 1000) {
      throw new ConfigError("--seeds is 2 to 1000, not " + seeds);
    }
    ExperimentReader reader = choice.reader();
    Predicate<String> counts = counts(reader.read());
    if (thisMachine) {
      for (String setting : new ThisMachine(Path.of("/")).settings(reader.read())) {
        reader = reader.set(setting);
      }
      reader = choice.overridden(reader);
      err.println(
          "faultline: what this machine was taken for stands in "
              + written(reader.read().render()));
      err.flush();
    }
    Emulator emulator = new Emulator();
    Verdict verdict;
    try (Progress progress =
        Progress.of(err, "runs", USUAL_RUNS, () -> Math.min(USUAL_RUNS - 1, emulator.runsDone()))) {
      verdict = Verdict.of(new Trials(reader, emulator, counts), List.of(Knob.values()), seeds);
    }
    printing.print(
        verdict,
        verdict.text(),
        verdict.lines().isEmpty()
            ? ""
            : "\nAs root:\n" + String.join("\n", verdict.lines()) + "\n");
    return CommandLine.ExitCode.OK;
  }

  private Predicate<String> counts(Experiment experiment) {
    String wanted = favoured;
    if (wanted == null) {
      return name -> true;
    }
    Predicate<String> meant =
        Pattern.compile(Pattern.quote(wanted) + "(-[0-9]+)?( .*)?").asMatchPredicate();
    List<String> names =
        Stream.concat(
                experiment.processes().stream()
                    .filter(process -> !process.tasks().isEmpty())
                    .map(ProcessSpec::name),
                experiment.builds().stream().map(BuildSpec::name))
            .toList();
    if (names.stream().noneMatch(meant)) {
      throw new ConfigError(
          "--for " + Failures.oneLine(wanted) + ": there is " + String.join(", ", names));
    }
    return meant;
  }

  /** Under the first name that is free, or that has this text already. */
  private static Path written(String experiment) {
    byte[] bytes = experiment.getBytes(StandardCharsets.UTF_8);
    for (int number = 1; ; number++) {
      Path file = Path.of("this-machine" + (number == 1 ? "" : "-" + number) + ".conf");
      try {
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
          return Files.write(file, bytes, StandardOpenOption.CREATE_NEW);
        }
        if (Files.isRegularFile(file) && Arrays.equals(bytes, Files.readAllBytes(file))) {
          return file;
        }
      } catch (IOException e) {
        throw new ConfigError("--this-machine: cannot write " + file + " here", e);
      }
    }
  }
}
