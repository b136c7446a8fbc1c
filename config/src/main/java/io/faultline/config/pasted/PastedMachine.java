package io.faultline.config.pasted;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Kernel;
import io.faultline.config.KernelRule;
import io.faultline.config.Lru;
import io.faultline.config.PastedNames;
import io.faultline.config.ReadaheadChoice;
import io.faultline.config.diagnosis.Diagnosis;
import io.faultline.config.hocon.Quantity;
import io.faultline.config.hocon.Schema;
import io.faultline.config.hocon.SkippedSetting;
import io.faultline.config.host.ConfText;
import io.faultline.config.host.HostCpu;
import io.faultline.config.pasted.PastedFacts.Fact;
import io.faultline.config.scaling.Scaling;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The experiment that {@link PastedFiles} stand for: their machine, with the workload of another
 * experiment or with an assumed one.
 */
public final class PastedMachine {

  private static final String MEMORY = "machine.memory";
  private static final String CPUS = "machine.cpus";
  private static final int COMMENT_COLUMN = 48;
  private static final long USUAL_BYTES = 16L << 30;
  private static final long LEAST_BYTES = 4L << 20;
  static final long MOST_BYTES = 4L << 40;

  /** An assumed machine has room for so many times the limit of the cgroup that is in trouble. */
  private static final int LIMITS_PER_MACHINE = 8;

  private final ExperimentReader reader;
  private final List<SkippedSetting> skipped;
  private final Diagnosis diagnosis;
  private final Optional<AssumedWorkloads> workloads;
  private final List<String> overrides;

  private PastedMachine(
      ExperimentReader reader,
      List<SkippedSetting> skipped,
      Diagnosis diagnosis,
      Optional<AssumedWorkloads> workloads,
      List<String> overrides) {
    this.reader = reader;
    this.skipped = skipped;
    this.diagnosis = diagnosis;
    this.workloads = workloads;
    this.overrides = List.copyOf(overrides);
  }

  /**
   * Combines files, whose order does not matter.
   *
   * @param experiment supplies the workload, and whatever the files leave open
   * @param scenario whether the experiment is a scaled-down model that is to grow with the memory
   * @param overrides the settings that the caller will lay over the result
   * @throws ConfigError if a file cannot be used
   */
  public static PastedMachine of(
      List<Path> files,
      Optional<ExperimentReader> experiment,
      boolean scenario,
      List<String> overrides) {
    return of(
        files,
        file -> PastedText.head(file, PastedFiles.MOST_BYTES + 1),
        experiment,
        scenario,
        overrides);
  }

  /**
   * The same for texts that are in no file. Their paths only name them, and are never opened.
   *
   * @throws ConfigError if a text cannot be used, or is something else, such as an experiment
   */
  public static PastedMachine ofTexts(
      Map<Path, String> texts, Optional<ExperimentReader> experiment, boolean scenario) {
    Function<Path, byte[]> contents =
        name -> texts.getOrDefault(name, "").getBytes(StandardCharsets.UTF_8);
    List<Path> names = texts.keySet().stream().sorted().toList();
    names.forEach(name -> PastedFiles.requirePasted(name, contents.apply(name)));
    return of(names, contents, experiment, scenario, List.of());
  }

  private static PastedMachine of(
      List<Path> files,
      Function<Path, byte[]> contents,
      Optional<ExperimentReader> experiment,
      boolean scenario,
      List<String> overrides) {
    List<Path> sorted = files.stream().distinct().sorted().toList();
    PastedFacts facts = PastedFiles.read(sorted, contents);
    Diagnosis diagnosis = Diagnosis.of(facts.signs);
    Optional<Fact> total =
        facts.size(MemoryReport.MEMORY, MemoryReport.TOTAL).map(PastedMachine::checked);
    Config base = experiment.map(ExperimentReader::layered).orElse(ConfigFactory.empty());
    if (experiment.isPresent() && scenario && total.isPresent()) {
      base = scaled(experiment.get(), total.get().number(), facts);
    }
    ExperimentReader overridden = overridden(ExperimentReader.text("overrides", ""), overrides);
    PastedSettings settings = new PastedSettings(base, overridden.layered());
    boolean hasWorkload = base.hasPath("processes") || base.hasPath("builds");
    total.ifPresent(fact -> settings.put(MEMORY, PastedSettings.size(fact.number()), fact));
    for (String key : List.copyOf(facts.about(SysctlLines.KEYS).keySet())) {
      settings.put(key, facts.get(SysctlLines.KEYS, key).orElseThrow());
    }
    long pasted =
        settings
            .bytes(MEMORY)
            .orElse(hasWorkload ? Schema.defaults().getBytes(MEMORY) : usualBytes(diagnosis));
    long memory =
        PastedSettings.text(overridden.layered(), MEMORY)
            .map(Quantity::bytes)
            .map(BigInteger::longValue)
            .orElse(pasted);
    new PastedHost(facts).applyTo(settings, memory);
    if (!hasWorkload) {
      assumeMachine(settings, pasted);
    }
    // Settings alone, such as a sysctl.conf, do not move an experiment to other hardware.
    if (!hasWorkload || total.isPresent() || facts.latest(SysctlLines.KEYS, CPUS).isPresent()) {
      assumeCpuModel(settings);
    }
    PastedSwap swap = new PastedSwap(facts, settings);
    swap.apply(memory, hasWorkload);
    fit(settings, memory);
    PastedUnits units = new PastedUnits(facts, settings, memory, swap.bytes());
    List<PastedUnits.Leaf> leaves = units.apply();
    Optional<LimitedCgroup> limited =
        Symptom.limited(diagnosis)
            .filter(reading -> !hasWorkload)
            .map(reading -> LimitedCgroup.add(reading, units, leaves, settings, memory));
    PastedNames ofUnits = units.names(!scenario || total.isPresent());
    PastedNames names = limited.map(cgroup -> cgroup.among(ofUnits)).orElse(ofUnits);
    ExperimentReader from = experiment.orElseGet(() -> ExperimentReader.text("pasted", ""));
    Optional<AssumedWorkloads> workloads = Optional.empty();
    if (hasWorkload) {
      units.placeProcesses();
      facts.note(
          "the workload, and all that the pasted files leave open, is from "
              + experiment.orElseThrow().name());
    } else {

      boolean zswap = settings.stated("zswap.enabled").orElse("").matches("true|yes|on");
      AssumedWorkloads assumed =
          new AssumedWorkloads(
              diagnosis,
              Symptom.toEmulate(
                  diagnosis, total.isPresent() || overridden.layered().hasPath(MEMORY)),
              Occupancy.ofMachine(
                  diagnosis.machine(), total.isPresent() ? pasted : memory, swap, zswap),
              leaves,
              limited,
              settings,
              variant ->
                  overridden(
                      from.replaced(variant.config(), sorted, List.of()).pastedFrom(names),
                      overrides));
      assumed.addUsual(settings, facts::note);
      workloads = Optional.of(assumed).filter(each -> !overridden.layered().hasPath("processes"));
    }
    List<String> notes = new ArrayList<>(SkippedSetting.notes(facts.skipped()));
    notes.addAll(facts.notes());
    if (!settings.assumptions().isEmpty()) {
      notes.add(
          "assumed " + String.join(", ", settings.assumptions()) + "; use --set to change that");
    }

    return new PastedMachine(
        from.replaced(settings.config(), sorted, notes).pastedFrom(names),
        facts.skipped(),
        diagnosis,
        workloads,
        overrides);
  }

  private static long usualBytes(Diagnosis diagnosis) {
    double limit = Symptom.limited(diagnosis).map(Symptom::limit).orElse(0.0);
    return Math.min(MOST_BYTES, Math.max(USUAL_BYTES, (long) (LIMITS_PER_MACHINE * limit)));
  }

  private static ExperimentReader overridden(ExperimentReader stated, List<String> overrides) {
    ExperimentReader reader = stated;
    for (String setting : overrides) {
      reader = reader.set(setting);
    }
    return reader;
  }

  /** An experiment with the settings that the caller lays over this machine. */
  public ExperimentReader overridden(ExperimentReader stated) {
    return overridden(stated, overrides);
  }

  public Diagnosis diagnosis() {
    return diagnosis;
  }

  /** Empty if an experiment supplies the workload, or if the caller's settings change it. */
  public Optional<AssumedWorkloads> workloads() {
    return workloads;
  }

  private static Fact checked(Fact total) {
    if (total.number() < LEAST_BYTES || total.number() > MOST_BYTES) {
      throw total
          .line()
          .error(
              "the memory must be between 4 MiB and 4 TiB, not "
                  + PastedFacts.inWords(total.number()));
    }
    return total;
  }

  private static void assumeMachine(PastedSettings settings, long memoryBytes) {
    settings.assume("kernel", Kernel.V6_12.release());
    settings.assume(CPUS, 4);
    settings.assume(MEMORY, PastedSettings.size(memoryBytes));
    settings.assume("machine.lru", Lru.CLASSIC.word());
    for (String key : List.of("machine.swappiness", "machine.page-cluster")) {
      settings.assume(key, Schema.defaults().getString(key));
    }
    settings.assume("zswap.enabled", false);
  }

  /** No pasted file shows sockets or NUMA nodes. An invalid number of CPUs is reported later. */
  private static void assumeCpuModel(PastedSettings settings) {
    long cpus =
        settings
            .stated(CPUS)
            .filter(text -> text.matches("[0-9]{1,9}"))
            .map(Long::parseLong)
            .orElse(0L);
    settings.assume(HostCpu.MODEL, new HostCpu(cpus, 0, 0).model().value());
  }

  private static Config scaled(ExperimentReader scenario, long memoryBytes, PastedFacts facts) {
    Experiment small = scenario.read();
    double factor = (double) memoryBytes / Quantity.PAGE_BYTES / small.machine().memoryPages();
    String source = String.format(Locale.ROOT, "%s, scaled by %.4g", scenario.name(), factor);
    facts.note(
        String.format(
            Locale.ROOT,
            "scaled %s by a factor of %.4g to fit the memory",
            scenario.name(),
            factor));
    Config large = ExperimentReader.text(source, new Scaling(factor).of(small).render()).layered();
    // these follow from the kernel and the drives, which may be others now
    for (String key :
        List.of(
            ReadaheadChoice.KEY,
            "machine.cpu",
            "machine.min-free-kbytes",
            "machine.wait-for-swap-writes",
            "machine.stats-flush-period",
            "jitter")) {
      large = scenario.layered().hasPath(key) ? large : large.withoutPath(key);
    }
    return ConfigValueFactory.fromMap(large.root().unwrapped(), source).toConfig();
  }

  /** Removes what an experiment asks for, but the pasted machine cannot have. */
  private static void fit(PastedSettings settings, long memoryBytes) {
    for (String group : settings.paths("groups")) {
      if (settings.bytes(group + ".memory-max").orElse(0L) > memoryBytes) {
        settings.remove(group + ".memory-max");
      }
    }
    if (!settings
            .text("kernel")
            .flatMap(Kernel::of)
            .map(KernelRule.MULTI_GENERATION_LRU::in)
            .orElse(true)
        && settings.text("machine.lru").equals(Optional.of(Lru.MULTI_GENERATION.word()))) {
      settings.remove("machine.lru");
      settings.assume("machine.lru", Lru.CLASSIC.word());
    }
  }

  /** The experiment. Its notes say what was assumed, skipped and decided. */
  public ExperimentReader reader() {
    return reader;
  }

  /**
   * An experiment file that gives the source of each value, and lists every skipped setting.
   *
   * @param overridden {@link #reader} with the overrides
   * @throws ConfigError if the experiment is not valid
   */
  public String text(ExperimentReader overridden) {
    overridden.read();
    ConfText text = new ConfText(COMMENT_COLUMN);
    text.commentLine(
        "Each comment gives the source of a value. All other keys have their defaults.");
    PastedSettings.print("", ExperimentReader.renderable(overridden.layered().root()), text);
    for (SkippedSetting each : skipped) {
      text.commentLine(
          "skipped: " + each.name() + " (" + each.file() + " line " + each.line() + ")");
    }
    return text.toString();
  }
}
