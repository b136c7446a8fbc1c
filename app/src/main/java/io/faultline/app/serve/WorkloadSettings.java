package io.faultline.app.serve;

import io.faultline.app.serve.Setting.Control;
import io.faultline.app.serve.Setting.Doubt;
import io.faultline.app.serve.Setting.Group;
import io.faultline.config.Experiment;
import io.faultline.config.GroupSpec;
import io.faultline.config.Init;
import io.faultline.config.ProcessSpec;
import io.faultline.config.TaskSpec;
import io.faultline.config.VmaSpec;
import io.faultline.study.output.Figures;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/** The settings that change what the tasks do. */
final class WorkloadSettings {

  /** Late in the alphabet, so that the tasks of the experiment keep their colours. */
  private static final String ADDED = "processes.x-random";

  private static final int MOST_ADDED_PAGES = 16_384;
  private static final int MOST_COPIES = 6;
  private static final int SEEDS = 20;
  private static final String UNSET = "off";
  private static final List<String> RANDOM = List.of("random", "zipf");

  private WorkloadSettings() {}

  static Setting randomTasks(Draft draft) {
    Map<String, Integer> sources = randomSources(draft);
    long stated =
        draft.experiment().processes().stream().mapToLong(process -> random(process).size()).sum();
    // Copies of a process have the same threads, so not every number can be reached.
    int step = sources.values().stream().min(Integer::compare).orElse(1);
    return new Setting(
        "random",
        Group.WORKLOAD.caption(
            "Random tasks",
            "The number of tasks with the pattern random or zipf. The experiment's random"
                + " processes or threads are copied. If it has none, new processes are added."),
        Control.SLIDER,
        String.valueOf(stated),
        IntStream.rangeClosed(0, MOST_COPIES)
            .map(copies -> copies * step)
            .filter(count -> sources.isEmpty() || !copies(count, sources).isEmpty())
            .mapToObj(String::valueOf)
            .toList(),
        count -> count,
        count ->
            sources.isEmpty()
                ? added(Integer.parseInt(count), draft.experiment())
                : withoutEmptyProcesses(copies(Integer.parseInt(count), sources), draft),
        Doubt.ENDS);
  }

  /** The keys whose {@code copies} make random tasks, and how many tasks each copy makes. */
  private static Map<String, Integer> randomSources(Draft draft) {
    Map<String, Integer> sources = new LinkedHashMap<>();
    for (ProcessSpec process : draft.experiment().processes()) {
      List<TaskSpec> random = random(process);
      if (random.size() == 1 && process.tasks().size() == 1 && process.forkOf().isEmpty()) {
        sources.put(draft.reader().keyOf(process), 1);
      } else {
        random.stream()
            .map(task -> draft.reader().keyOf(process, task))
            .distinct()
            .forEach(key -> sources.merge(key, 1, Integer::sum));
      }
    }
    return sources;
  }

  /** Deals a number of tasks out to their sources in turn; empty if some are left over. */
  private static List<String> copies(int count, Map<String, Integer> sources) {
    Map<String, Integer> copies = new LinkedHashMap<>();
    int left = count;
    for (int round = 0; round < MOST_COPIES; round++) {
      for (Map.Entry<String, Integer> source : sources.entrySet()) {
        int more = source.getValue() <= left ? 1 : 0;
        copies.merge(source.getKey(), more, Integer::sum);
        left -= more * source.getValue();
      }
    }
    return left > 0
        ? List.of()
        : copies.entrySet().stream()
            .map(each -> each.getKey() + ".copies=" + each.getValue())
            .toList();
  }

  /** A process needs a task or memory that it fills, so it leaves with its last task. */
  private static List<String> withoutEmptyProcesses(List<String> copies, Draft draft) {
    Set<String> assignments = new LinkedHashSet<>(copies);
    for (ProcessSpec process : draft.experiment().processes()) {
      List<String> ofTasks =
          process.tasks().stream()
              .map(task -> draft.reader().keyOf(process, task) + ".copies=0")
              .toList();
      if (!ofTasks.isEmpty()
          && assignments.containsAll(ofTasks)
          && process.vmas().stream().noneMatch(VmaSpec::populate)) {
        ofTasks.forEach(assignments::remove);
        assignments.add(draft.reader().keyOf(process) + ".copies=0");
      }
    }
    return List.copyOf(assignments);
  }

  private static List<String> added(int count, Experiment experiment) {
    List<String> parents =
        experiment.groups().stream().flatMap(group -> group.parent().stream()).toList();
    Optional<GroupSpec> leaf =
        experiment.groups().stream().filter(group -> !parents.contains(group.name())).findFirst();
    long room = leaf.map(GroupSpec::memoryMaxPages).orElse(experiment.machine().memoryPages());
    return List.of(
        String.format(
            Locale.ROOT,
            "%s={ copies = %d, %svmas.v.pages = %d, tasks.rnd { vma = v, pattern = random, passes = 2 } }",
            ADDED,
            count,
            leaf.map(group -> "group = " + group.name() + ", ").orElse(""),
            Math.min(MOST_ADDED_PAGES, room / 2 + 1)));
  }

  /** It applies if the random tasks in the foreground all make the same number of accesses. */
  static Optional<Setting> randomAccesses(Draft draft) {
    Map<String, String> byKey = new LinkedHashMap<>();
    for (ProcessSpec process : draft.experiment().processes()) {
      random(process).stream()
          .filter(task -> !task.openEnded())
          .forEach(
              task ->
                  byKey.put(draft.reader().keyOf(process, task), String.valueOf(task.accesses())));
    }
    List<String> stated = byKey.values().stream().distinct().toList();
    return stated.size() != 1
        ? Optional.empty()
        : Optional.of(
            new Setting(
                "accesses",
                Group.WORKLOAD.caption(
                    "Random accesses",
                    "The number of accesses of each random task that does not run in the background."),
                Control.SLIDER,
                stated.get(0),
                List.of("128", "512", "2048", "8192"),
                count -> count,
                count -> byKey.keySet().stream().map(task -> task + ".accesses=" + count).toList(),
                Doubt.ENDS));
  }

  static Setting thinkTime(Draft draft) {
    List<ProcessSpec> thinkers = thinkers(draft.experiment());
    LongSummaryStatistics own =
        thinkers.stream()
            .flatMap(process -> process.tasks().stream())
            .mapToLong(TaskSpec::thinkNanos)
            .summaryStatistics();
    return new Setting(
        "think",
        Group.WORKLOAD.caption(
            "Think time",
            "The CPU time that each task uses after an access or a burst of accesses."),
        Control.SLIDER,
        own.getMin() == own.getMax() ? micros(own.getMin()) + "us" : Setting.OWN,
        thinkers.isEmpty() ? List.of() : List.of("0us", "1us", "5us", "20us", "100us", "500us"),
        time ->
            time.equals(Setting.OWN)
                ? micros(own.getMin()) + " to " + micros(own.getMax()) + " µs"
                : time.replace("us", " µs"),
        time ->
            thinkers.stream()
                .flatMap(
                    process ->
                        process.tasks().stream().map(task -> draft.reader().keyOf(process, task)))
                .distinct()
                .map(task -> task + ".think=" + time)
                .toList());
  }

  private static String micros(long nanos) {
    return BigDecimal.valueOf(nanos, 3).stripTrailingZeros().toPlainString();
  }

  /** It matters only if several tasks fill memory in the setup phase. */
  static Optional<Setting> layout(Experiment experiment) {
    long tasks = thinkers(experiment).stream().mapToLong(process -> process.tasks().size()).sum();
    return Optional.of(
            new Setting(
                "layout",
                Group.WORKLOAD.caption(
                    "Swap layout",
                    "Whether the tasks fill their memory one after another or all at once in the"
                        + " setup phase. Tasks that swap out at the same time mix their pages on"
                        + " swap."),
                Control.MENU,
                experiment.init().word(),
                List.of(Init.SERIAL.word(), Init.PARALLEL.word()),
                init -> init.equals(Init.SERIAL.word()) ? "Separate" : "Interleaved",
                init -> List.of("init=" + init)))
        .filter(any -> tasks > 1 && experiment.init() != Init.NONE);
  }

  /** It matters only if the setup phase swaps out several VMAs or objects. */
  static Optional<Setting> intersperse(Experiment experiment) {
    long vmas = experiment.contents().count();
    OptionalInt stated = experiment.intersperse();
    return Optional.of(
            new Setting(
                "intersperse",
                Group.WORKLOAD.caption(
                    "Interspersion",
                    "How many pages of each VMA the setup phase swaps out in turn. With short runs,"
                        + " cluster readahead reads the pages of other VMAs."),
                Control.MENU,
                stated.isPresent() ? String.valueOf(stated.getAsInt()) : UNSET,
                List.of(UNSET, "1", "2", "4", "8", "16", "64"),
                pages ->
                    pages.equals(UNSET)
                        ? "Off"
                        : "Runs of " + Figures.count(Long.parseLong(pages), "page"),
                pages -> List.of("intersperse=" + (pages.equals(UNSET) ? "null" : pages))))
        .filter(
            any ->
                (vmas > 1 || stated.isPresent())
                    && experiment.pushOut()
                    && experiment.init() != Init.NONE
                    && experiment.processes().stream().allMatch(each -> each.trace().isEmpty()));
  }

  static Setting seed(Experiment experiment) {
    return new Setting(
        "seed",
        Group.WORKLOAD.caption(
            "Seed",
            "Selects the random choices of the run. If tasks share a hit counter, readahead can"
                + " collapse with some seeds and not with others."),
        Control.SLIDER,
        String.valueOf(experiment.seed()),
        IntStream.rangeClosed(1, SEEDS).mapToObj(String::valueOf).toList(),
        seed -> seed,
        seed -> List.of("seed=" + seed));
  }

  private static List<TaskSpec> random(ProcessSpec process) {
    return process.tasks().stream()
        .filter(task -> task.life().phases().isEmpty() && RANDOM.contains(task.pattern().word()))
        .toList();
  }

  /** Recorded programs and tasks with phases have times of their own. */
  private static List<ProcessSpec> thinkers(Experiment experiment) {
    return experiment.processes().stream()
        .filter(
            process ->
                process.trace().isEmpty()
                    && !process.tasks().isEmpty()
                    && process.tasks().stream().allMatch(task -> task.life().phases().isEmpty()))
        .toList();
  }
}
