package io.faultline.app.command;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.faultline.app.console.CacheOption;
import io.faultline.app.console.CoresOption;
import io.faultline.app.console.ExperimentChoice;
import io.faultline.app.console.Printing;
import io.faultline.app.console.Progress;
import io.faultline.config.ConfigError;
import io.faultline.config.ExperimentReader;
import io.faultline.study.bisect.BisectStudy;
import io.faultline.study.bisect.Bisection;
import io.faultline.study.bisect.BisectionText;
import io.faultline.study.bisect.KernelChoice;
import io.faultline.study.output.Block;
import io.faultline.study.output.Block.Sentences;
import io.faultline.study.output.Document;
import io.faultline.study.output.ShellWords;
import io.faultline.study.runs.ResultCache;
import io.faultline.study.runs.Runner;
import io.faultline.study.runs.StudyListener;
import io.faultline.validation.record.Recorder;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code faultline bisect}. */
@Command(
    name = "bisect",
    description = {
      "Find the commits behind a change between kernels.",
      "Searches for the smallest set of changes that explains the difference, and checks it both"
          + " ways with new seeds: the good kernel with these changes, and the bad kernel without"
          + " them. It also explains a gain.",
      "It knows only the changes that Faultline models. 'show kernel:6.12..7.3' lists them."
    },
    sortOptions = false,
    footerHeading = "%nExamples:%n",
    footer = {
      "  faultline bisect swapoff-2025 --good 6.12 --bad 7.3",
      "  faultline bisect mine.conf --good 6.1 --bad 6.12 --metric kills"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:The kernels were compared, whether or not a change is blamed.",
      "2:The input is invalid, or the metric has no value on one of the kernels.",
      "130:The command was interrupted."
    })
public final class BisectCommand implements Callable<Integer> {

  @Option(
      names = "--good",
      required = true,
      paramLabel = "KERNEL",
      description =
          "The kernel version to start from, such as 6.12. Rules and patches may follow after commas, as in"
              + " 6.12,rules.zero-map=false.")
  private String good = "";

  @Option(
      names = "--bad",
      required = true,
      paramLabel = "KERNEL",
      description = "The kernel whose result is to be explained. It may be the older one.")
  private String bad = "";

  @Option(
      names = "--metric",
      paramLabel = "NAME",
      description =
          "One metric, as for compare. Default: kills if they differ. Otherwise the elapsed time, or the time of"
              + " the task that loses most.")
  private @Nullable String metric;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description =
          "Number of seeds per kernel, from 2 to 1000. Default: 10, or up to 40 if the metric is noisy.")
  private @Nullable Integer seeds;

  @Mixin private final ExperimentChoice choice = new ExperimentChoice();
  @Mixin private final Printing printing = new Printing();
  @Mixin private final CoresOption cores = new CoresOption();

  @Mixin private final CacheOption caching = new CacheOption();

  @Spec private @Nullable CommandSpec spec;

  /**
   * The JSON of the command.
   *
   * @param recordObstacle why that command cannot work as it is; null if no reason is known
   */
  record Answer(
      @JsonUnwrapped Bisection bisection,
      List<String> recordCommand,
      @Nullable String recordObstacle) {}

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter err = Objects.requireNonNull(spec).commandLine().getErr();
    StudyListener listener = Progress.listener(err);
    if (choice.inputs().namesSeveralWorkloads()) {
      throw new ConfigError(
          "bisect takes one workload; name one experiment, or a row of a suite such as standard/hard-disk");
    }
    ExperimentReader workload = choice.inputs().reader();
    KernelChoice from = KernelChoice.parse("--good", good, workload);
    KernelChoice to = KernelChoice.parse("--bad", bad, workload);
    Stream.concat(from.notes().stream(), to.notes().stream()).distinct().forEach(listener::tell);

    Bisection result;
    try (ResultCache cache = caching.open(err)) {
      Runner runner = Runner.reportingRefusals(cores.count()).caching(cache);
      result = new BisectStudy(workload, from, to, metric, runner, listener).run(seeds);
    }

    List<String> command = recordCommand(from, to, result.seeds());
    Document text = new BisectionText(result).document();
    if (from.kernel().equals(to.kernel())) {
      printing.print(new Answer(result, command, "it would compare a kernel with itself"), text);
      return CommandLine.ExitCode.OK;
    }
    Optional<String> obstacle =
        Recorder.obstacle(from.experiment()).or(() -> Recorder.obstacle(to.experiment()));
    printing.print(
        new Answer(result, command, obstacle.orElse(null)),
        text.and(
            Block.Section.of(
                Sentences.of("This command would confirm the two values on real kernels:"),
                new Block.Listing(ShellWords.line(command), true),
                Sentences.of(
                    obstacle.map(why -> "It does not work as it is: " + why).orElse("")))));
    return CommandLine.ExitCode.OK;
  }

  private List<String> recordCommand(KernelChoice from, KernelChoice to, int seedCount) {
    List<String> words = new ArrayList<>(List.of("faultline", "record"));
    words.addAll(choice.words());
    from.settings().forEach(setting -> words.addAll(List.of("--set", setting)));
    Set<String> second = new LinkedHashSet<>(to.settings());
    from.kernel().overrides().keySet().forEach(rule -> second.add(rule.setting(to.kernel())));
    words.addAll(List.of("--setting", String.join(", ", second)));
    words.addAll(List.of("--seeds", String.valueOf(seedCount), "--out", "real"));
    return words;
  }
}
