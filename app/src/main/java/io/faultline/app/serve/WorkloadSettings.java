package io.faultline.app.serve;

import io.faultline.app.serve.Setting.Control;
import io.faultline.app.serve.Setting.Doubt;
import io.faultline.app.serve.Setting.Group;
import io.faultline.config.Experiment;
import io.faultline.config.GroupSpec;
import io.faultline.config.Init;
import io.faultline.config.ProcessSpec;
import io.faultline.config.TaskSpec;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.IntStream;

/** The settings that change what the tasks do. */
final class WorkloadSettings {

  /** Late in the alphabet, so that the tasks of the experiment keep their colours. */
  private static final String ADDED = "processes.x-random";

  private static final int MOST_ADDED_PAGES = 16_384;

  private WorkloadSettings() {}

  static Setting randomTasks(Draft draft) {
    return new Setting(
        "random",
        Group.WORKLOAD.caption(
            "Random tasks",
            "The number of processes that access their pages at random. The experiment's random"
                + " processes are copied. If it has none, new ones are added."),
        Control.SLIDER,
        String.valueOf(random(draft.experiment()).size()),
        List.of("0", "1", "2", "3", "4", "5", "6"),
        count -> count,
        count -> randomTasks(Integer.parseInt(count), draft),
        Doubt.ENDS);
  }

  private static List<String> randomTasks(int count, Draft draft) {
    Experiment experiment = draft.experiment();
    List<String> keys = random(experiment).stream().map(draft.reader()::keyOf).distinct().toList();
    if (!keys.isEmpty()) {
      return IntStream.range(0, keys.size())
          .mapToObj(i -> keys.get(i) + ".copies=" + (count + keys.size() - 1 - i) / keys.size())
          .toList();
    }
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

  private static List<ProcessSpec> random(Experiment experiment) {
    return thinkers(experiment).stream()
        .filter(
            process ->
                process.forkOf().isEmpty()
                    && process.tasks().stream()
                        .allMatch(task -> task.pattern().word().equals("random")))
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
