package io.faultline.validation.reproduce;

import io.faultline.config.ConfigError;
import io.faultline.study.output.Failures;
import io.faultline.study.output.ResultFiles;
import io.faultline.study.output.StreamedFile;
import io.faultline.study.runs.Runner;
import io.faultline.study.runs.StudyListener;
import org.jspecify.annotations.Nullable;

/** The fit of the parameters that a published table leaves open. */
public final class CalibrationStudy {

  private final String text;
  private final @Nullable StreamedFile file;

  private CalibrationStudy(String text, @Nullable StreamedFile file) {
    this.text = text;
    this.file = file;
  }

  /**
   * Fits the parameters of the named table.
   *
   * @param scale the divisor of a {@link Scale}
   * @param out the file for {@link #save}, which is checked before anything runs
   */
  public static CalibrationStudy run(
      String name, int scale, @Nullable String out, int cores, StudyListener listener)
      throws InterruptedException {
    Reproduction reproduction = Reproductions.named(Failures.oneLine(name));
    Calibration calibration =
        reproduction
            .calibration()
            .orElseThrow(
                () ->
                    new ConfigError(
                        reproduction.name()
                            + " has nothing to calibrate: it has no fitted parameters of its own"));
    Scale divided = Scale.requested(scale);
    StreamedFile file = out == null ? null : new StreamedFile("--out", out, ResultFiles.CALIBRATE);
    Runner runner = Runner.within(cores);
    Calibrated calibrated;
    try (StudyListener.Count count =
        listener.count("runs at most", calibration.mostRuns(), runner::progress)) {
      calibrated = runner.reusingRuntimes(() -> calibration.calibrate(runner, divided));
    }
    return new CalibrationStudy(
        calibrated.render(reproduction.name(), divided.notes(reproduction)), file);
  }

  /** The fitted values as a configuration file. */
  public String text() {
    return text;
  }

  /** Writes the output file, if one was requested. */
  public void save(StudyListener listener) {
    if (file != null) {
      file.write(text, listener::tell);
    }
  }
}
