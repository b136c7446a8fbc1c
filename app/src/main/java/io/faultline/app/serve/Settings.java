package io.faultline.app.serve;

import io.faultline.admin.advise.Tuning;
import io.faultline.app.serve.Setting.Doubt;
import io.faultline.config.CaptureExperiment;
import io.faultline.config.ConfigError;
import io.faultline.config.DeviceSpec;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.study.output.Failures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The settings of an experiment, with a visitor's changes. They are applied in a fixed order, and
 * each one sees the experiment as the earlier ones left it. A change that the earlier ones rule
 * out, such as MGLRU on an old kernel, is ignored.
 */
final class Settings {

  /**
   * A setting as the page draws it.
   *
   * @param labels one for each value
   * @param stated the value without the visitor's change of this setting
   * @param idle why the setting has no effect; empty if it may have one
   */
  record Shown(
      String key,
      String label,
      String meaning,
      String group,
      String control,
      List<String> values,
      List<String> labels,
      String stated,
      String value,
      String idle) {}

  private record Applied(Setting setting, Draft before, String value) {}

  /** Their values do not depend on other settings, so an unknown one is a mistake. */
  private static final List<String> INDEPENDENT =
      List.of("kernel", "memory", "random", "think", "page-cluster", "counter");

  private final Function<String, Optional<String>> asked;
  private final Limits limits;
  private final List<Applied> applied = new ArrayList<>();

  /** By key: why a change of the kernel was ignored. */
  private final Map<String, String> ignored = new LinkedHashMap<>();

  private final String version;
  private Draft draft;

  Settings(ExperimentReader reader, Function<String, Optional<String>> asked, Limits limits) {
    this.asked = asked;
    this.limits = limits;
    draft = Draft.of(reader);
    version = Versions.of(reader, draft.experiment());
    apply(MachineSettings.kernel(draft.experiment()));
    applyTogether(KernelSettings.rules(draft.experiment().kernel()));
    applyTogether(KernelSettings.patches(draft.experiment().kernel()));
    for (DeviceSpec drive : MachineSettings.drives(draft.experiment())) {
      apply(MachineSettings.drive(drive, draft.experiment()));
      MachineSettings.spread(draft.experiment().device(drive.name()), draft.experiment())
          .ifPresent(this::apply);
    }
    // These are shares of the machine's memory. They come first to keep their size if it changes.
    Tuning.ofUserSpace(draft.experiment()).forEach(this::apply);
    apply(MachineSettings.memory(draft.experiment()));
    apply(WorkloadSettings.randomTasks(draft));
    WorkloadSettings.randomAccesses(draft).ifPresent(this::apply);
    apply(WorkloadSettings.thinkTime(draft));
    WorkloadSettings.layout(draft.experiment()).ifPresent(this::apply);
    WorkloadSettings.intersperse(draft.experiment()).ifPresent(this::apply);
    Tuning.ofKernel(draft.experiment()).forEach(this::apply);
    MachineSettings.minTtl(draft.experiment()).ifPresent(this::apply);
    apply(ReadaheadSettings.counter(draft.experiment()));
    apply(ReadaheadSettings.algorithm(draft.experiment()));
    apply(ReadaheadSettings.placement(draft.experiment()));
    apply(WorkloadSettings.seed(draft.experiment()));
  }

  private void apply(Tuning tuning) {
    TuningSettings.of(tuning, draft.experiment()).ifPresent(this::apply);
  }

  private void apply(Setting setting) {
    String value = asked.apply(setting.key()).orElse(setting.stated());
    Optional<Draft> changed =
        !value.equals(setting.stated()) && setting.values().contains(value)
            ? draft.with(setting.assignments().apply(value), limits)
            : Optional.empty();
    applied.add(new Applied(setting, draft, changed.isPresent() ? value : setting.stated()));
    draft = changed.orElse(draft);
  }

  /** One rule may need another, so all of these changes are applied or none. */
  private void applyTogether(List<Setting> settings) {
    List<String> keys = new ArrayList<>();
    List<String> assignments = new ArrayList<>();
    for (Setting setting : settings) {
      String value =
          asked
              .apply(setting.key())
              .or(() -> KernelSettings.byFormerName(setting, asked))
              .filter(setting.values()::contains)
              .orElse(setting.stated());
      applied.add(new Applied(setting, draft, value));
      if (!value.equals(setting.stated())) {
        keys.add(setting.key());
        assignments.addAll(setting.assignments().apply(value));
      }
    }
    try {
      draft = keys.isEmpty() ? draft : draft.with(assignments);
    } catch (ConfigError ruledOut) {
      keys.forEach(key -> ignored.put(key, key + " is ignored: " + ruledOut.getMessage()));
    }
  }

  /** The parameters that turn one experiment into exactly another; empty if there are none. */
  static Optional<Map<String, String>> between(
      ExperimentReader from, ExperimentReader to, Limits limits) {
    Map<String, String> parameters = new LinkedHashMap<>();
    Function<String, Optional<String>> asked = key -> Optional.ofNullable(parameters.get(key));
    Settings wanted = new Settings(to, asked, limits);
    Settings reached = new Settings(from, asked, limits);
    for (Applied each : wanted.applied) {
      String key = each.setting.key();
      if (reached.applied.stream()
          .anyMatch(own -> own.setting.key().equals(key) && !own.value.equals(each.value))) {
        parameters.put(key, each.value);
        reached = new Settings(from, asked, limits);
      }
    }
    Experiment goal = wanted.draft.experiment();
    return limits.allow(goal) && reached.draft.experiment().sha256().equals(goal.sha256())
        ? Optional.of(parameters)
        : Optional.empty();
  }

  /** That of the experiment without the changes; see {@link Versions}. */
  String version() {
    return version;
  }

  /** The visitor's changes in words, such as {@code Random tasks: 2}. */
  List<String> changes() {
    return applied.stream()
        .filter(each -> !each.value.equals(each.setting.stated()))
        .map(each -> each.setting.caption().label() + ": " + each.setting.words().apply(each.value))
        .toList();
  }

  /** Throws a {@link Refusal} if the experiment has no setting with this key. */
  Setting named(String key) {
    return find(key)
        .orElseThrow(
            () ->
                new Refusal(
                    Refusal.WRONG, "this experiment has no setting " + Failures.oneLine(key)));
  }

  Optional<Setting> find(String key) {
    return applied.stream()
        .map(Applied::setting)
        .filter(setting -> setting.key().equals(key))
        .findFirst();
  }

  /** The experiment with all changes. */
  Draft result() {
    return draft;
  }

  /** Throws a {@link Refusal} for a value that no combination of settings would allow. */
  void refuseUnknownValues() {
    for (Applied each : applied) {
      Setting setting = each.setting;
      String value = asked.apply(setting.key()).orElse(Setting.OWN);
      // Removing the random tasks may leave none that thinks.
      if (INDEPENDENT.contains(setting.key())
          && setting.values().size() > 1
          && !value.equals(Setting.OWN)
          && !setting.values().contains(value)) {
        throw new Refusal(
            Refusal.WRONG,
            setting.key() + " must be one of " + String.join(", ", setting.values()));
      }
    }
  }

  /** The settings that leave a choice, in the order of the panel. */
  List<Shown> shown() {
    return applied.stream()
        .sorted(
            Comparator.comparing((Applied each) -> each.setting.caption().group())
                .thenComparing(each -> each.setting.caption().heading()))
        .map(this::shown)
        .filter(shown -> shown.values.size() > 1)
        .toList();
  }

  private Shown shown(Applied each) {
    Setting setting = each.setting;
    List<String> values = new ArrayList<>(setting.values());
    // A capture refuses most settings of the machine, including those that are otherwise always
    // valid.
    Doubt doubt =
        !setting.key().matches("kernel|seed|(rules|patches)\\..*")
                && CaptureExperiment.in(draft.experiment()).isPresent()
            ? Doubt.EACH
            : setting.doubt();
    if (doubt == Doubt.ENDS) {
      while (!isValid(each, values.get(0))) {
        values.remove(0);
      }
      while (!isValid(each, values.get(values.size() - 1))) {
        values.remove(values.size() - 1);
      }
    } else if (doubt == Doubt.EACH) {
      values.removeIf(value -> !isValid(each, value));
    }
    return new Shown(
        setting.key(),
        setting.caption().label(),
        setting.caption().meaning(),
        setting.caption().heading(),
        setting.control().name().toLowerCase(Locale.ROOT),
        values,
        values.stream().map(setting.words()).toList(),
        setting.stated(),
        each.value,
        idle(each));
  }

  private String idle(Applied each) {
    if (!each.setting.key().equals(ReadaheadSettings.VMA_SWITCH)) {
      return ignored.getOrDefault(each.setting.key(), "");
    }
    Experiment now = draft.experiment();
    return draft
        .with(each.setting.assignments().apply(each.value.equals("on") ? "off" : "on"), limits)
        .filter(switched -> switched.experiment().readahead().equals(now.readahead()))
        .map(switched -> ReadaheadSettings.whyVmaSwitchIsIdle(now))
        .orElse("");
  }

  private boolean isValid(Applied each, String value) {
    return value.equals(each.setting.stated())
        || value.equals(each.value)
        || each.before.with(each.setting.assignments().apply(value), limits).isPresent();
  }
}
