package io.faultline.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import io.faultline.config.hocon.BundledFiles;
import io.faultline.config.hocon.BundledResources;
import io.faultline.config.hocon.ForeignFile;
import io.faultline.config.hocon.HoconFile;
import io.faultline.config.hocon.InputLimits;
import io.faultline.config.hocon.Mistake;
import io.faultline.config.hocon.Place;
import io.faultline.config.hocon.RepeatedBlocks;
import io.faultline.config.hocon.Schema;
import io.faultline.config.hocon.Section;
import io.faultline.config.hocon.SkippedSetting;
import io.faultline.config.hocon.StrictIncluder;
import io.faultline.config.hocon.Survey;
import io.faultline.config.hocon.SyntaxSlip;
import io.faultline.config.hocon.SysctlFilter;
import io.faultline.config.hocon.SysctlNames;
import io.faultline.config.hocon.TypingSlip;
import io.faultline.trace.HeldTraces;
import io.faultline.trace.TraceOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads an experiment: the documented defaults, over them a preset or a file, over that single
 * settings. Immutable; each step gives a new reader, and {@link #read()} checks everything.
 *
 * <pre>{@code
 * Experiment experiment =
 *     ExperimentReader.of("mixed").set("machine.cpus=1").set("seed=7").read();
 * }</pre>
 */
public final class ExperimentReader {

  /** A section of earlier versions' files, for their tests. */
  private static final String IGNORED = "test";

  private static final String KERNEL = "kernel";
  private static final Config NOTHING = ConfigFactory.empty();

  private final String name;
  private final String source;
  private final Config input;
  private final Config settings;
  private final Origin origin;

  /** The trace from which {@link #input} was generated; null if it was written or edited. */
  private final @Nullable TraceExperiment bareTrace;

  /**
   * Where an experiment comes from.
   *
   * @param files that were read
   * @param notes what is to be said of them
   * @param reference the defaults that it is completed with
   * @param stored whether it belongs to a stored sweep
   * @param text as it was written; empty if it is not known
   */
  private record Origin(
      Set<Path> files,
      List<String> notes,
      Config reference,
      boolean stored,
      Optional<PastedNames> pasted,
      String text) {

    static final Origin NO_FILE = of("");

    static Origin of(String text) {
      return new Origin(
          new LinkedHashSet<>(), List.of(), Schema.CURRENT, false, Optional.empty(), text);
    }
  }

  private ExperimentReader(
      String name, String source, Config input, Config settings, Origin origin) {
    this(name, source, input, settings, origin, null);
  }

  private ExperimentReader(
      String name,
      String source,
      Config input,
      Config settings,
      Origin origin,
      @Nullable TraceExperiment bareTrace) {
    this.bareTrace = bareTrace;
    this.name = name;
    this.source = source;
    this.input =
        SysctlNames.translated(
            source, withoutAliases(input.withoutPath(IGNORED)), List.copyOf(origin.files()));
    this.settings = settings;
    this.origin = origin;
  }

  /**
   * A preset if one is called so, else a file: an experiment, or a trace, which stands for that of
   * {@link TraceExperiment}.
   *
   * @throws ConfigError if it is none of them or has a syntax error
   */
  public static ExperimentReader of(String presetOrFile) {
    return of(presetOrFile, BundledFiles.current());
  }

  /** The same with the presets of any version. */
  public static ExperimentReader of(String presetOrFile, BundledFiles bundled) {
    if (Presets.names().contains(presetOrFile) || Presets.QUESTIONS.contains(presetOrFile)) {
      return preset(presetOrFile, bundled);
    }
    if (TraceExperiment.isTrace(presetOrFile)) {
      return TraceExperiment.of(presetOrFile, TraceOptions.NONE, null, List.of()).reader();
    }
    Path path = HoconFile.pathOf(presetOrFile);
    boolean meansAFile =
        presetOrFile.contains("/") || presetOrFile.contains(".") || Files.exists(path);
    return meansAFile ? file(path, bundled) : preset(presetOrFile, bundled);
  }

  /**
   * A preset.
   *
   * @throws ConfigError if there is none of that name; the message says which there are
   */
  public static ExperimentReader preset(String name) {
    return preset(name, BundledFiles.current());
  }

  private static ExperimentReader preset(String name, BundledFiles bundled) {
    String text = Presets.bundleOf(name).text(name, bundled);
    return parsed(name, "preset " + name, text, bundled);
  }

  /**
   * A file.
   *
   * @throws ConfigError if it cannot be read wholly or has a syntax error
   */
  public static ExperimentReader file(Path file) {
    return file(file, BundledFiles.current());
  }

  private static ExperimentReader file(Path file, BundledFiles bundled) {
    return file(file, other -> {}, bundled, options(file.toString()));
  }

  /**
   * The same for who may not read every file. Of the class path, only the bundled resources can be
   * included.
   *
   * @param guard sees each included file and each trace before it is looked for, so also those that
   *     do not exist, and throws to refuse it
   */
  public static ExperimentReader file(Path file, Consumer<Path> guard) {
    return file(file, guard, BundledFiles.current(), guardedOptions(file));
  }

  /** The same for a text that is read as if it were saved as {@code file}, which is not opened. */
  public static ExperimentReader unsaved(Path file, String text, Consumer<Path> guard) {
    return file(file, text, List.of(), guard, BundledFiles.current(), guardedOptions(file));
  }

  private static ConfigParseOptions guardedOptions(Path file) {
    return options(file.toString()).setClassLoader(new BundledResources());
  }

  private static ExperimentReader file(
      Path file, Consumer<Path> guard, BundledFiles bundled, ConfigParseOptions options) {
    return file(file, textOf(file), List.of(file), guard, bundled, options);
  }

  private static ExperimentReader file(
      Path file,
      String text,
      List<Path> opened,
      Consumer<Path> guard,
      BundledFiles bundled,
      ConfigParseOptions options) {
    if (text.isBlank()) {
      throw new ConfigError(file + " is empty");
    }

    Set<Path> files = new LinkedHashSet<>(opened);
    Config located =
        TraceReader.located(
            TracePaths.located(
                parseFile(file, text, guard.andThen(files::add), bundled, options), file),
            Path.of(""));
    ForeignFile.refuseLookalike(file, text, located.root());
    TraceReader.files(located).forEach(guard);
    List<String> notes = new ArrayList<>(RepeatedBlocks.in(file.toString(), text));
    notes.addAll(SkippedSetting.notes(skippedSysctls(files)));
    return new ExperimentReader(
        nameOf(file),
        file.toString(),
        located,
        NOTHING,
        new Origin(files, notes, Schema.CURRENT, false, Optional.empty(), text));
  }

  private static List<SkippedSetting> skippedSysctls(Set<Path> files) {
    return files.stream()
        .filter(Files::isRegularFile)
        .flatMap(file -> SysctlFilter.filter(file, textOf(file)).skipped().stream())
        .toList();
  }

  /** What an experiment or a sweep in a file is called. It is part of a stored sweep's ID. */
  public static String nameOf(Path file) {
    Path last = file.getFileName();
    return last == null ? file.toString() : last.toString().replaceFirst("\\.conf$", "");
  }

  /**
   * Parses and resolves a file.
   *
   * @throws ConfigError if it cannot be read wholly or has a syntax error
   */
  public static Config parseFile(Path file, BundledFiles bundled) {
    Set<Path> files = new LinkedHashSet<>(List.of(file));
    Config parsed = parseFile(file, textOf(file), files::add, bundled, options(file.toString()));
    List<SkippedSetting> skipped = skippedSysctls(files);
    if (!skipped.isEmpty()) { // only an experiment can say what it skips
      SkippedSetting first = skipped.get(0);
      throw new ConfigError(
          first.file() + " line " + first.line() + ": unknown key " + first.name());
    }
    return parsed;
  }

  /**
   * The text of a file in HOCON, whatever encoding and line ends it was saved with.
   *
   * @throws ConfigError if it cannot be read wholly
   */
  public static String textOf(Path file) {
    return HoconFile.text(file);
  }

  private static Config parseFile(
      Path file,
      String text,
      Consumer<Path> included,
      BundledFiles bundled,
      ConfigParseOptions options) {
    String source = file.toString();
    return translated(
        source,
        () ->
            InputLimits.checked(
                    source,
                    new HoconFile(file, included, bundled, options).parse(text, options).toConfig())
                .resolve(resolution()));
  }

  /**
   * Text in HOCON.
   *
   * @param name the experiment's name, and what messages call the text
   * @throws ConfigError if it has a syntax error
   */
  public static ExperimentReader text(String name, String hocon) {
    return text(name, name, hocon);
  }

  /** The same for a text that messages call by another name, its {@code source}. */
  public static ExperimentReader text(String name, String source, String hocon) {
    return parsed(name, source, hocon, BundledFiles.current());
  }

  /**
   * Reads what is laid over the documented defaults already parsed and resolved.
   *
   * @param name the experiment's name
   * @param layered all that differs from the defaults
   * @throws ConfigError if anything is wrong with it
   */
  public static Experiment read(String name, Config layered) {
    return new ExperimentReader(name, name, layered, NOTHING, Origin.NO_FILE).read();
  }

  /** An experiment that is a block of another file, whose paths start at the current directory. */
  public static ExperimentReader block(String name, String source, Config block) {
    return new ExperimentReader(
        name, source, TraceReader.located(block, Path.of("")), NOTHING, Origin.NO_FILE);
  }

  /**
   * This with one key set, over the preset or file and over earlier settings.
   *
   * @param assignment {@code a.b=value}, the value in HOCON
   * @throws ConfigError if it is not of that form
   */
  public ExperimentReader set(String assignment) {
    Config setting = TraceReader.located(setting(assignment), HeldTraces.workingDirectory());
    ExperimentReader base =
        bareTrace == null
            ? this
            : bareTrace.changedBy(assignment).map(TraceExperiment::reader).orElse(this);
    return base.withSettings(Layers.merged(settings, setting));
  }

  /** This as the experiment of a trace, which is generated again if a setting changes an option. */
  ExperimentReader standingFor(TraceExperiment trace) {
    return new ExperimentReader(name, source, input, settings, origin, trace);
  }

  /** As {@link #set} with each assignment in turn. */
  public ExperimentReader setAll(List<String> assignments) {
    ExperimentReader reader = this;
    for (String assignment : assignments) {
      reader = reader.set(assignment);
    }
    return reader;
  }

  /**
   * This with some top-level sections, such as {@code processes}, replaced by those of another
   * experiment.
   */
  public ExperimentReader adopting(Experiment other, Set<String> sections) {
    ConfigObject theirs = parseText(source, other.render(), BundledFiles.current()).root();
    ConfigObject mixed = layered().root();
    for (String section : sections) {
      ConfigValue value = theirs.get(section);
      mixed = value == null ? mixed.withoutKey(section) : mixed.withValue(section, value);
    }
    return new ExperimentReader(name, source, mixed.toConfig(), NOTHING, origin);
  }

  /** Every key with its default and what it means: the text of reference.conf. */
  public static String reference() {
    return Schema.text();
  }

  /** This with another seed. */
  public ExperimentReader seed(long seed) {
    return set("seed=" + seed);
  }

  /** This with a value for the key {@code order}, unless it states one. */
  public ExperimentReader orderedByDefault(Order order) {
    return layered().hasPath(Order.KEY) ? this : set(Order.KEY + "=" + order);
  }

  /** This with a constant latency on each drive that states neither a spread nor percentiles. */
  public ExperimentReader withConstantDrives() {
    return replaced(LatencySpread.constantUnlessStated(layered()), List.of(), List.of());
  }

  /** Whether this has a schedule. An empty one replays the first run of a search. */
  public boolean statesSchedule() {
    return Schedule.isStated(layered());
  }

  /** This with another interleaving. */
  public ExperimentReader interleaving(Interleaving interleaving) {
    return set("interleaving=" + ConfigUtil.quoteString(interleaving.toString()));
  }

  /**
   * The experiment.
   *
   * @throws ConfigError if anything is wrong with it
   */
  public Experiment read() {
    try {
      return assembled(null);
    } catch (ConfigError first) {
      Optional<String> kind = LikelyMistake.otherKindOfFile(input.root());
      if (kind.isPresent()) {
        throw new ConfigError(source + " is " + kind.get(), first);
      }
      Survey survey = Survey.of(this::assembled);
      throw ErrorList.of(
          first,
          Mistake.inFileOrder(survey.mistakes(), source, origin.text()),
          survey.isComplete(),
          message -> LikelyMistake.behind(message, input, settings));
    }
  }

  /** As {@link #read}, for a caller that does not show the errors. */
  Experiment readToFirstError() {
    return assembled(null);
  }

  private Schema schema() {
    return new Schema(source, origin.reference(), origin.stored());
  }

  private Experiment assembled(@Nullable Survey survey) {
    Schema schema = schema();
    Config keys = layered();
    if (Schedule.isUnmarked(keys) || keys.hasPath(Observed.KEY)) {
      keys = orderedByDefault(Order.NAMES).layered(); // both rely on the order of the names
    }
    if (Schedule.isStated(keys)) {
      keys = LatencySpread.constantUnlessStated(keys); // as in the search that has found it
    }
    Config completed = schema.completed(FormerDefaults.filledIn(keys, origin.reference()));
    Section stated = new Section(completed.root(), schema, survey);
    if (stated.has(KubeletSpec.KEY)) {
      completed = completed.withFallback(new ExperimentAssembly(stated).kubeletDefaults());
    }
    Section root = new Section(completed.root(), schema, survey);
    SysctlNames.refuseOthers(root);
    FormerDefaults.check(root);
    Experiment experiment = new ExperimentAssembly(root).experiment(name);
    List<String> selected = experiment.userClasses();
    boolean hasParameters = root.has(ParameterReader.KEY);
    boolean open =
        root.isGuessed(ParameterReader.KEY)
            || root.doubts(ParameterReader.KEY)
            || (selected.isEmpty() && root.hasDoubts());
    if (!open && (hasParameters || !selected.isEmpty())) {
      experiment =
          experiment.withParameters(ParameterReader.read(root, completed.root(), selected));
    }
    Observed.read(root);
    root.refuseOthers();
    return experiment;
  }

  /**
   * What the real machine did, if the experiment is a snapshot.
   *
   * @throws ConfigError if the block {@code observed} is not valid
   */
  public Optional<Observed> observed() {
    return Observed.read(new Section(layered().root(), schema()));
  }

  /** The file that was read and those that it includes; some of them may not exist. */
  public Set<Path> files() {
    return Collections.unmodifiableSet(new LinkedHashSet<>(origin.files()));
  }

  /** The trace files that {@link #read} will open, including those of settings. */
  public List<Path> traces() {
    return TraceReader.files(layered());
  }

  /** The key under which a process was stated: its name, or that of what it is a copy of. */
  public String keyOf(ProcessSpec process) {
    String key = "processes." + process.name();
    return layered().hasPath(key) ? key : key.replaceFirst("-[0-9]+$", "");
  }

  /** The key under which a task was stated: its name, or that of what it is a copy of. */
  public String keyOf(ProcessSpec process, TaskSpec task) {
    String tasks = keyOf(process) + ".tasks.";
    String original = tasks + task.name().replaceFirst("-[0-9]+$", "");
    return layered().hasPath(tasks + task.name()) ? tasks + task.name() : original;
  }

  /**
   * What a reader of the results should know of the input, a sentence each: what was taken for
   * something else, and what the file says twice.
   */
  public List<String> notes() {
    List<String> notes = new ArrayList<>(notesOnText());
    notes.addAll(kernelNotes());
    notes.addAll(SwapAreaSpec.notes(layered()));
    notes.addAll(LatencySpread.notes(layered()));
    notes.addAll(BuildSpec.notes(layered()));
    notes.addAll(OomdSpec.notes(layered()));
    notes.addAll(FileWindowNotes.of(this));
    notes.addAll(UnwrittenMemory.notes(this));
    notes.addAll(notesOnUnused());
    if (!origin.files().isEmpty()
        || LockScaleNote.sizesMachine(settings)) { // not for a bundled machine
      LockScaleNote.of(this).ifPresent(notes::add);
    }
    return notes;
  }

  /** The part of {@link #notes} that holds whichever other keys a study varies. */
  public List<String> notesOnText() {
    return Stream.concat(origin.notes().stream(), Layers.notes(input, settings).stream()).toList();
  }

  /** The part of {@link #notes} that is about what nothing uses. An invalid experiment has none. */
  public List<String> notesOnUnused() {
    try {
      List<String> notes = unused();
      if (!notes.isEmpty()) {
        readToFirstError();
      }
      return notes;
    } catch (ConfigError | ConfigException reportedWhenRead) {
      return List.of();
    }
  }

  private List<String> unused() {
    ConfigObject all = layered().root();
    if (origin.pasted().isPresent()
        || all.containsKey(Observed.KEY)
        || (origin.files().isEmpty() && settings.isEmpty())) {
      return List.of();
    }
    return UnusedParts.notes(
        all,
        input.root(),
        value -> {
          String place = value.origin().description();
          return place.startsWith(Place.OVERRIDE)
              || origin.files().stream().anyMatch(file -> place.startsWith(file + ":"));
        });
  }

  /**
   * The notes for a study that runs this with several sets of values by key: what any of them
   * drops, and what none of them uses.
   */
  public List<String> notesOnVariants(List<Map<String, String>> variants) {
    Set<String> notes = new LinkedHashSet<>();
    List<String> unused = new ArrayList<>(notesOnUnused());
    for (Map<String, String> values : variants) {
      try {
        ExperimentReader variant = with(values);
        notes.addAll(variant.notesOnText());
        if (!unused.isEmpty()) {
          unused.retainAll(variant.unused());
        }
      } catch (ConfigError reportedByItsRuns) {
        // The other variants still get their notes.
      }
    }
    notesOnText().forEach(notes::remove);
    notes.addAll(unused);
    return List.copyOf(notes);
  }

  /** The key {@code kernel} as it was stated; empty if it is no version. */
  public Optional<KernelVersion> kernelVersion() {
    return KernelNotes.version(layered().withFallback(Schema.defaults()));
  }

  /** The part of {@link #notes} that is about the kernel's version and what it lacks. */
  public List<String> kernelNotes() {
    return KernelNotes.of(layered().withFallback(Schema.defaults()));
  }

  /** The same with further settings, which are values by key. */
  public List<String> kernelNotes(Map<String, String> values) {
    return with(values).kernelNotes();
  }

  /** Overrides several keys, in their order. */
  public ExperimentReader with(Map<String, String> values) {
    ExperimentReader reader = this;
    for (Map.Entry<String, String> value : values.entrySet()) {
      reader = reader.set(value.getKey() + "=" + value.getValue());
    }
    return reader;
  }

  /** The experiment's name. */
  public String name() {
    return name;
  }

  /**
   * All that differs from the documented defaults, as HOCON on one line: what {@link #text} reads
   * as the same experiment, also where the files that this was read from are not.
   */
  public String flat() {
    return renderable(layered().root()).render(ConfigRenderOptions.concise());
  }

  /** An experiment whose kernel version survives rendering. */
  public static ConfigObject renderable(ConfigObject experiment) {
    ConfigValue kernel = experiment.get(KERNEL);
    return kernel == null ? experiment : experiment.withValue(KERNEL, renderable(KERNEL, kernel));
  }

  /**
   * The value of a key. A kernel version such as 6.10 is quoted, or it would be rendered as 6.1.
   */
  public static ConfigValue renderable(String key, ConfigValue value) {
    if (!key.equals(KERNEL) || value.valueType() != ConfigValueType.NUMBER) {
      return value;
    }
    String typed = value.atKey(KERNEL).getString(KERNEL);
    return typed.endsWith("0") ? ConfigValueFactory.fromAnyRef(typed) : value;
  }

  /** As {@link #flat}, laid out for people. Defaults are left out, so later ones will apply. */
  public String stated() {
    return renderable(layered().root())
        .render(ConfigRenderOptions.concise().setFormatted(true).setJson(false));
  }

  /** Returns this experiment under another name, with its settings as part of its own text. */
  public ExperimentReader renamed(String other) {
    return new ExperimentReader(
        other, other, parseText(other, flat(), BundledFiles.current()), NOTHING, origin);
  }

  /** This with the defaults of any version. */
  public ExperimentReader withDefaults(BundledFiles bundled) {
    Origin changed =
        new Origin(
            origin.files(),
            origin.notes(),
            bundled.reference(),
            bundled.isStored(),
            origin.pasted(),
            origin.text());
    return new ExperimentReader(name, source, input, settings, changed);
  }

  /** This with other keys, which more files have contributed to. */
  public ExperimentReader replaced(Config keys, List<Path> more, List<String> moreNotes) {
    Set<Path> files = new LinkedHashSet<>(origin.files());
    files.addAll(more);
    List<String> notes = new ArrayList<>(origin.notes());
    notes.addAll(moreNotes);
    return new ExperimentReader(
        name,
        source,
        keys,
        NOTHING,
        new Origin(
            files, notes, origin.reference(), origin.stored(), origin.pasted(), origin.text()));
  }

  /** This as the description of a machine whose files were pasted. */
  public ExperimentReader pastedFrom(PastedNames names) {
    Origin pasted =
        new Origin(
            origin.files(),
            origin.notes(),
            origin.reference(),
            origin.stored(),
            Optional.of(names),
            origin.text());
    return new ExperimentReader(name, source, input, settings, pasted);
  }

  /** The real names of its cgroups and pods; empty unless it comes from pasted files. */
  public Optional<PastedNames> pasted() {
    return origin.pasted();
  }

  /** All that differs from the documented defaults. */
  public Config layered() {
    return Layers.over(input, settings);
  }

  private ExperimentReader withSettings(Config changed) {
    return new ExperimentReader(name, source, input, changed, origin, bareTrace);
  }

  private static ExperimentReader parsed(
      String name, String source, String hocon, BundledFiles bundled) {
    return new ExperimentReader(
        name, source, parseText(source, hocon, bundled), NOTHING, Origin.of(hocon));
  }

  /**
   * Parses and resolves a text.
   *
   * @throws ConfigError if it has a syntax error
   */
  public static Config parseText(String source, String hocon, BundledFiles bundled) {
    ConfigParseOptions options = options(source).setIncluder(new StrictIncluder(bundled));
    return translated(
        source,
        () -> {
          try {
            return InputLimits.checked(source, ConfigFactory.parseString(hocon, options))
                .resolve(resolution());
          } catch (ConfigException.Parse | ConfigException.BadPath | ConfigException.WrongType e) {
            SyntaxSlip.explain(source, hocon, e);
            throw e;
          }
        });
  }

  static Config setting(String assignment) {
    String source = Place.OVERRIDE + assignment.replaceAll("\\p{Cntrl}", "?");
    int equals = assignment.indexOf('=');
    String key = equals < 0 ? "" : assignment.substring(0, equals).strip();
    String value = assignment.substring(equals + 1).strip();
    if (key.isEmpty() || value.isEmpty()) {
      throw new ConfigError(source + ": a setting must have the form a.b=value");
    }
    List<String> path;
    try {
      path = ConfigUtil.splitPath(key);
    } catch (ConfigException e) {
      throw new ConfigError(
          source + ": " + key + " is not a valid key; a key consists of words separated by dots",
          e);
    }
    Config config;
    try {
      config = ConfigFactory.parseString(key + "=" + value, options(source)).resolve(resolution());
    } catch (ConfigException.UnresolvedSubstitution e) {
      throw new ConfigError(source + ": undefined substitution " + unresolved(e), e);
    } catch (ConfigException.Parse e) {
      if (value.matches("-?[0-9]+,[0-9][0-9,.]*\\h?[\\p{L}%]*")) {
        throw new ConfigError(source + ": " + TypingSlip.COMMA, e);
      }
      // parallel:2 is no bare text in HOCON; on a command line the quotes would be a nuisance
      boolean isText =
          LatencySpread.PERCENTILES.contains(path.get(path.size() - 1))
              || (key.equals(Schedule.KEY) && !value.contains("\""));
      if (!isText && !value.matches("[\\w.:+-]+")) {
        throw new ConfigError(
            source + ": the value is not HOCON: " + reason(e) + TypingSlip.in(value), e);
      }
      config =
          translated(
              source,
              () ->
                  ConfigFactory.parseString(
                      key + "=" + ConfigUtil.quoteString(value), options(source)));
    } catch (ConfigException e) {
      throw new ConfigError(source + ": " + reason(e), e);
    } catch (StackOverflowError e) {
      throw new ConfigError(source + ": its braces and brackets are nested too deeply", e);
    }
    ConfigObject object = config.root();
    for (int i = 0; i < path.size(); i++) {
      boolean last = i == path.size() - 1;
      if (object.size() != 1 || !(last || object.get(path.get(i)) instanceof ConfigObject)) {
        throw new ConfigError(source + ": sets more than one key; give each its own --set");
      }
      if (!last && object.get(path.get(i)) instanceof ConfigObject child) {
        object = child;
      }
    }
    return SysctlNames.translated(source, withoutAliases(config));
  }

  private static Config withoutAliases(Config layer) {
    return KernelKeys.withoutAliases(KubeletSpec.withSignalsAsPaths(layer));
  }

  private static ConfigParseOptions options(String source) {
    return ConfigParseOptions.defaults()
        .setSyntax(ConfigSyntax.CONF)
        .setAllowMissing(false)
        .setOriginDescription(source)
        .setClassLoader(OwnClasses.loader())
        .setIncluder(new StrictIncluder(BundledFiles.current()));
  }

  /** The environment is no part of an experiment. */
  private static ConfigResolveOptions resolution() {
    return ConfigResolveOptions.noSystem();
  }

  private static Config translated(String source, Supplier<Config> parse) {
    try {
      return parse.get();
    } catch (ConfigException.IO e) {
      String place = placeOf(e, source);
      throw new ConfigError(
          source
              + (place.equals(source) ? "" : " includes " + place + ", which")
              + " cannot be read: "
              + (reason(e).matches(".*(not found|FileNotFoundException).*")
                  ? "there is no such file"
                  : reason(e)),
          e);
    } catch (ConfigException.UnresolvedSubstitution e) {
      throw new ConfigError(placeOf(e, source) + ": undefined substitution " + unresolved(e), e);
    } catch (ConfigException e) {
      throw new ConfigError(placeOf(e, source) + ": not HOCON: " + reason(e), e);
    } catch (StackOverflowError e) {
      throw new ConfigError(source + ": its braces and brackets are nested too deeply", e);
    }
  }

  private static String placeOf(ConfigException e, String source) {
    return e.origin() == null ? source : Place.of(e.origin()).orElse(source);
  }

  private static String unresolved(ConfigException.UnresolvedSubstitution e) {
    return reason(e).replaceFirst("^Could not resolve substitution to a value: ", "");
  }

  /**
   * The parser's words without the place it puts before them and the advice it adds. It quotes what
   * it read, and that may be anything.
   */
  private static String reason(ConfigException e) {
    String message = String.valueOf(e.getMessage());
    if (e.origin() != null) {
      String place = e.origin().description() + ": ";
      message = message.startsWith(place) ? message.substring(place.length()) : message;
    }
    String plain =
        message
            .replaceFirst("(?s) \\(if you .*", "")
            .replaceFirst(
                "expecting a close parentheses '\\)' here, not: end of file",
                "the file ends inside a { that is never closed")
            .replaceAll("\\s+", " ")
            .replaceAll("\\p{Cntrl}+", "?");
    return plain.length() <= 200 ? plain : plain.substring(0, 197) + "...";
  }
}
