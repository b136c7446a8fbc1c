package io.faultline.app.serve;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.faultline.config.ConfigError;
import io.faultline.config.ExperimentReader;
import io.faultline.config.InputName;
import io.faultline.config.grid.Axes;
import io.faultline.config.hocon.HoconFile;
import io.faultline.study.curve.CurvePlan;
import io.faultline.study.curve.CurveStudy;
import io.faultline.study.runs.Runner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;

/** A curve file that is bundled, served or edited, with the experiment that it varies. */
record ServedCurve(CurvePlan plan, ExperimentReader experiment) {

  /** The kind of such a file in the menu. */
  static final String KIND = "plan";

  /** The bundled ones that the menu offers. */
  static final List<String> BUNDLED_MAPS =
      CurvePlan.BUNDLED.names().stream().filter(name -> bundled(name).isMap()).toList();

  private static final Pattern SECTION = Pattern.compile("(?m)^[\\h{]*\"?curve\"?\\h*[.=:{]");

  private static CurvePlan bundled(String name) {
    return CurvePlan.read(name, CurvePlan.BUNDLED.text(name));
  }

  /** The text is searched, because it may not parse. */
  static boolean isIn(String text) {
    return SECTION.matcher(text).find();
  }

  static boolean isIn(ExperimentReader parsed) {
    return parsed.layered().hasPath(CurvePlan.SECTION);
  }

  /** Whether a source is a curve's definition, and not a directory with results. */
  static boolean isSource(String source, Folders folders) {
    return BUNDLED_MAPS.contains(source)
        || EditedTexts.isSource(source)
        || (HoconFile.hasExtension(source) && Files.isRegularFile(folders.path(source)));
  }

  static ServedCurve of(String source, Folders folders) {
    if (BUNDLED_MAPS.contains(source)) {
      CurvePlan plan = bundled(source);
      return new ServedCurve(plan, ExperimentReader.preset(plan.experiment()));
    }
    ExperimentReader parsed = Choice.reader(source, folders);
    if (!isIn(parsed)) {
      throw MapSource.none(source);
    }
    boolean edited = EditedTexts.isSource(source);
    return of(
        Path.of(edited ? folders.edited().get(source).path() : source), parsed, edited, folders);
  }

  /**
   * A curve's settings are texts that are parsed later, so each of its cells passes the guards of
   * an experiment here.
   */
  static ServedCurve of(Path file, ExperimentReader parsed, boolean edited, Folders folders) {
    Config keys = parsed.layered();
    if (keys.getValue(CurvePlan.SECTION) instanceof ConfigObject curve) {
      StoredText.checkAll(
          Streams.tree(curve.withoutKey("experiment").withoutKey("title").unwrapped()));
      ConfigValue named = curve.get("experiment");
      if (named != null
          && named.unwrapped() instanceof String name
          && !InputName.isBundledWorkload(InputName.plain(name))
          && !name.startsWith("example:")) {
        folders.guard(
            InputName.directoryOf(named, InputName.directoryOf(file))
                .resolve(InputName.plain(name)));
      }
    }
    CurvePlan plan = CurvePlan.read(file, keys);
    ExperimentReader inline = plan.inline();
    ExperimentReader experiment =
        inline == null ? Choice.reader(plan.experiment(), folders) : inline;
    experiment.traces().forEach(folders::guard);
    for (Axes.Variant cell : plan.axes().variants()) {
      cell.settings().forEach((key, value) -> StoredText.checked(key, value));
      ExperimentReader varied = experiment.with(cell.settings());
      GuardedReading.reader(
          folders,
          guard -> {
            varied.traces().forEach(guard);
            return edited ? EditedTexts.withoutForeignCode(varied) : varied;
          });
    }
    if (edited) {
      EditedTexts.withoutForeignCode(experiment);
    }
    return new ServedCurve(plan, experiment);
  }

  /** Throws a {@link ConfigError} if the runs cannot be planned. */
  void check() {
    Jobs.await(() -> new CurveStudy(plan, experiment, Runner.within(1)));
  }

  /** Changes with everything that changes the results. */
  String version() {
    return DigestUtils.sha256Hex(
        Streams.json(List.of(plan.title(), plan.experiment(), plan.metric(), plan.seeds()))
            + plan.lines()
            + plan.over()
            + plan.marks()
            + Versions.of(experiment, experiment.read()));
  }
}
