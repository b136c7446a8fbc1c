package io.faultline.app.measure;

import io.faultline.app.console.Failures;
import io.faultline.app.console.TextTable;
import io.faultline.config.ConfigError;
import io.faultline.config.DeviceSpec;
import io.faultline.device.DeviceModel;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Fits a device model to fio measurements. */
@Command(
    name = "fit-device",
    description = {
      "Fit a device model to fio measurements.",
      "Prints a device definition to include in an experiment. A comment lists each"
          + " job's residual, the relative error of the emulated IOPS."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  faultline fit-device fio.json > mine.conf",
      "  faultline fit-device --name hdd --model hard-disk reads.json writes.json"
    })
public final class FitDeviceCommand implements Callable<Integer> {

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description = "Output of fio --direct=1 --output-format=json.")
  private List<Path> files = new ArrayList<>();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the device in the experiment. Default: d.")
  private String name = "d";

  @Option(
      names = "--model",
      paramLabel = "MODEL",
      description =
          "Device model to start the fit from, such as hard-disk. Default: the closest model.")
  private @Nullable String model;

  @Spec private @Nullable CommandSpec spec;

  @Override
  public Integer call() {
    if (!name.matches("[A-Za-z][A-Za-z0-9_-]{0,63}")) {
      throw new ConfigError(
          "--name must be a letter followed by up to 63 letters, digits, _ or -, not "
              + Failures.oneLine(name));
    }
    List<FioJob> jobs = files.stream().flatMap(file -> FioOutput.read(file).stream()).toList();
    DeviceFit fit = new DeviceFit(jobs);
    DeviceSpec device = fit.from(model == null ? fit.nearest() : named(model));
    PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
    residuals(jobs, device).lines().forEach(line -> out.println("#" + line));
    out.print(block(device));
    return CommandLine.ExitCode.OK;
  }

  private static DeviceModel named(String word) {
    List<String> words = DeviceFit.MODELS.stream().map(DeviceModel::word).toList();
    if (!words.contains(word)) {
      throw new ConfigError(
          "--model must be one of " + String.join(", ", words) + ", not " + Failures.oneLine(word));
    }
    return DeviceFit.MODELS.get(words.indexOf(word));
  }

  private static String residuals(List<FioJob> jobs, DeviceSpec device) {
    TextTable table =
        new TextTable()
            .left("job")
            .right("KiB")
            .right("in flight")
            .right("measured IOPS")
            .right("emulated IOPS")
            .right("residual");
    for (FioJob job : jobs) {
      double emulated = job.iopsOn(device);
      table.row(
          job.name(),
          Integer.toString(4 * job.pages()),
          Integer.toString(job.underWay()),
          Long.toString(Math.round(job.iops())),
          Long.toString(Math.round(emulated)),
          String.format(Locale.ROOT, "%+.1f %%", 100 * (emulated / job.iops() - 1)));
    }
    return table.render();
  }

  private String block(DeviceSpec device) {
    TrialFigures fitted = TrialFigures.of(device);
    TrialFigures stated = TrialFigures.of(DeviceSpec.of(device.model()));
    StringBuilder text = new StringBuilder("devices." + name + " {\n");
    text.append("  model = ").append(device.model().word()).append('\n');
    for (String key : DeviceFit.keys(device)) {
      text.append("  ").append(key).append(" = ").append(fitted.text(key));
      text.append(fitted.text(key).equals(stated.text(key)) ? "  # model default\n" : "\n");
    }
    return text.append("}\n").toString();
  }
}
