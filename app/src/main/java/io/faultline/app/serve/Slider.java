package io.faultline.app.serve;

import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.GroupSpec;
import io.faultline.config.Kernel;
import io.faultline.config.ProcessSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * What a visitor can change: a choice among values, so that no text of theirs becomes a setting.
 */
enum Slider {
  PAGE_CLUSTER(
      "page-cluster",
      "Sets vm.page-cluster. The maximum readahead window is 2^N pages, so 0"
          + " disables readahead."),
  MEMORY(
      "memory",
      "Scales the cgroup memory limits, or the machine's RAM if no cgroup has a"
          + " limit. 100% is the experiment's own value."),
  RANDOM(
      "random tasks",
      "The number of processes that access their pages at random. The experiment's"
          + " random processes are copied. If it has none, new ones are added."),
  THINK("think time", "The CPU time that each task uses after an access or a burst of accesses."),
  COUNTER(
      "hit counter scope",
      "Selects the hit counter that sizes a window: one global counter (cluster"
          + " readahead), one per process, or one per VMA (VMA readahead). With the"
          + " default, the experiment and the kernel version decide, and Results shows"
          + " their choice."),
  KERNEL("kernel", "The Linux kernel version to emulate.");

  /**
   * A slider as the page draws it.
   *
   * @param stated the value of the experiment as it is
   */
  record Shown(String key, String label, String meaning, List<String> values, String stated) {}

  private static final String AS_STATED = "as stated";

  /** Late in the alphabet, so that the tasks of the experiment keep their colours. */
  private static final String ADDED = "processes.x-random";

  private static final int MOST_ADDED_PAGES = 16_384;

  private final String label;
  private final String meaning;

  Slider(String label, String meaning) {
    this.label = label;
    this.meaning = meaning;
  }

  String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  Shown shown(Experiment stated) {
    List<String> values = new ArrayList<>(usual());
    String own = in(stated);
    if (this == THINK && thinkers(stated).isEmpty()) {
      values.clear();
    }
    if (!values.contains(own)) {
      values.add(own.equals(AS_STATED) ? 0 : values.size(), own);
    }
    return new Shown(key(), label, meaning, values, own);
  }

  private List<String> usual() {
    return switch (this) {
      case PAGE_CLUSTER, RANDOM -> List.of("0", "1", "2", "3", "4", "5", "6");
      case MEMORY -> List.of("25%", "50%", "75%", "100%", "125%", "150%", "200%", "400%");
      case THINK -> List.of("0us", "1us", "5us", "20us", "100us", "500us");
      case COUNTER -> List.of("global", "process", "vma");
      case KERNEL -> Arrays.stream(Kernel.values()).map(Kernel::release).toList();
    };
  }

  private String in(Experiment stated) {
    return switch (this) {
      case PAGE_CLUSTER -> String.valueOf(stated.machine().pageCluster());
      case MEMORY -> "100%";
      case RANDOM -> String.valueOf(random(stated).size());
      case THINK ->
          !thinkers(stated).isEmpty()
                  && thinkers(stated).stream()
                      .flatMap(process -> process.tasks().stream())
                      .allMatch(task -> task.thinkNanos() == 0)
              ? "0us"
              : AS_STATED;
      case COUNTER -> AS_STATED; // which that is changes with the kernel's slider
      case KERNEL -> stated.kernel().release();
    };
  }

  /** What to give to {@code --set} for one of its values. */
  List<String> settings(String value, ExperimentReader reader) {
    return switch (this) {
      case PAGE_CLUSTER -> List.of("machine.page-cluster=" + value);
      case MEMORY -> memory(Integer.parseInt(value.replace("%", "")), reader.read());
      case RANDOM -> randomTasks(Integer.parseInt(value), reader);
      case THINK ->
          thinkers(reader.read()).stream()
              .flatMap(
                  process ->
                      process.tasks().stream()
                          .map(
                              task ->
                                  reader.keyOf(process)
                                      + ".tasks."
                                      + task.name()
                                      + ".think="
                                      + value))
              .distinct()
              .toList();
      case COUNTER ->
          value.equals("process")
              ? List.of("readahead=cluster", "readahead.scope=process")
              : List.of(value.equals("vma") ? "readahead=vma" : "readahead=cluster");
      case KERNEL -> List.of("kernel=" + value);
    };
  }

  private static List<String> memory(int percent, Experiment stated) {
    long all = stated.machine().memoryPages();
    List<GroupSpec> limited =
        stated.groups().stream().filter(group -> group.memoryMaxPages() < all).toList();
    List<String> settings = new ArrayList<>();
    if (limited.isEmpty()
        || limited.stream().anyMatch(group -> group.memoryMaxPages() * percent > all * 100)) {
      settings.add("machine.memory=" + size(all, percent));
    }
    for (GroupSpec group : limited.isEmpty() ? stated.groups() : limited) {
      settings.add(
          "groups." + group.name() + ".memory-max=" + size(group.memoryMaxPages(), percent));
    }
    return settings;
  }

  private static String size(long pages, int percent) {
    long kib = 4 * Math.max(1, pages * percent / 100);
    return kib % 1024 == 0 ? kib / 1024 + "MiB" : kib + "KiB";
  }

  private static List<String> randomTasks(int count, ExperimentReader reader) {
    Experiment stated = reader.read();
    List<String> keys = random(stated).stream().map(reader::keyOf).distinct().toList();
    if (!keys.isEmpty()) {
      return IntStream.range(0, keys.size())
          .mapToObj(i -> keys.get(i) + ".copies=" + (count + keys.size() - 1 - i) / keys.size())
          .toList();
    }
    long room =
        stated.groups().stream()
            .mapToLong(GroupSpec::memoryMaxPages)
            .findFirst()
            .orElse(stated.machine().memoryPages());
    return List.of(
        String.format(
            Locale.ROOT,
            "%s={ copies = %d, %svmas.v.pages = %d, tasks.rnd { vma = v, pattern = random, passes = 2 } }",
            ADDED,
            count,
            stated.groups().isEmpty() ? "" : "group = " + stated.groups().get(0).name() + ", ",
            Math.min(MOST_ADDED_PAGES, room / 2 + 1)));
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
