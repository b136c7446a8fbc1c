package io.faultline.app.command;

import io.faultline.app.console.CoresOption;
import io.faultline.app.console.Printing;
import io.faultline.app.console.Progress;
import io.faultline.study.output.Terminal;
import io.faultline.study.runs.StudyListener;
import io.faultline.validation.reproduce.ReproductionStudy;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Emulates published measurements and prints both side by side. */
@Command(
    name = "reproduce",
    description = {
      "Emulate a published benchmark and compare the results.",
      "",
      "The error of a table cell is (emulated - published) / published. A cell is marked"
          + " calibrated if a parameter was fitted to it with 'faultline calibrate'. All other"
          + " cells are marked predicted. At full scale, a table can take 15 minutes or more."
    },
    sortOptions = false,
    footerHeading = "%nExamples:%n",
    footer = {
      "  faultline reproduce righi-variants --scale 64",
      "  faultline reproduce swapoff-2025 --out swapoff"
    })
public final class ReproduceCommand implements Callable<Integer> {

  @Parameters(
      paramLabel = "NAME",
      description = "The published table. 'faultline list' shows the names.")
  private String name = "";

  @Option(
      names = "--scale",
      paramLabel = "N",
      description =
          "Divide all page counts by N for a faster, less accurate run. Default: ${DEFAULT-VALUE}.")
  private int scale = 1;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = {
        "Write "
            + ReproductionStudy.JSON
            + ", "
            + ReproductionStudy.TABLE
            + " and "
            + ReproductionStudy.CHART
            + " to this directory.",
        "Earlier results are replaced. Other files are never overwritten."
      })
  private @Nullable String out;

  @Mixin private final Printing printing = new Printing();

  @Mixin private final CoresOption cores = new CoresOption();

  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() throws InterruptedException {
    CommandLine commandLine = Objects.requireNonNull(spec).commandLine();
    StudyListener listener = Progress.listener(commandLine.getErr());
    ReproductionStudy study = ReproductionStudy.run(name, scale, out, cores.count(), listener);
    printing.print(study.result(), study.render(Terminal.here()));
    study.save(listener);
    study.failures().forEach(listener::tell);
    return study.failures().isEmpty() ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
  }
}
