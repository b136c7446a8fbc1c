package io.faultline.config;

import com.typesafe.config.ConfigException;
import java.util.ArrayList;
import java.util.List;

/**
 * Warns of each file whose readahead window does not fit into the memory of a task that uses it.
 */
final class FileWindowNotes {

  private FileWindowNotes() {}

  /** An invalid experiment gets no notes. */
  static List<String> of(ExperimentReader reader) {
    try {
      return reader.layered().hasPath("files") ? of(reader.readToFirstError()) : List.of();
    } catch (ConfigError | ConfigException reportedWhenRead) {
      return List.of();
    }
  }

  private static List<String> of(Experiment experiment) {
    List<String> notes = new ArrayList<>();
    GroupTree tree = experiment.groupTree();
    for (FileSpec file : experiment.files()) {
      List<Integer> users =
          experiment.processes().stream()
              .filter(process -> uses(process, file))
              .map(process -> process.group().map(tree::index).orElse(GroupTree.ROOT))
              .distinct()
              .toList();
      long room = experiment.machine().memoryPages();
      String key = "machine.memory";
      for (GroupSpec group : experiment.groups()) {
        if (group.memoryMaxPages() < room
            && !group.unlimitedWhenMeasuring()
            && users.stream().anyMatch(user -> tree.contains(tree.index(group.name()), user))) {
          room = group.memoryMaxPages();
          key = "groups." + group.name() + ".memory-max";
        }
      }
      if (!users.isEmpty() && Math.min(file.readAheadPages(), file.pages()) > room) {
        notes.add(
            ("file %s reads up to %s ahead, but %s is %s, so a window can evict its own pages;"
                    + " set files.%s.read-ahead to a smaller size")
                .formatted(
                    file.name(),
                    Sizes.inWords(file.readAheadPages()),
                    key,
                    Sizes.inWords(room),
                    file.name()));
      }
    }
    return notes;
  }

  private static boolean uses(ProcessSpec process, FileSpec file) {
    return process.tasks().stream()
        .flatMap(task -> task.phases().stream())
        .map(TaskLife.Phase::work)
        .filter(work -> work.vma().equals(file.name()))
        .map(TaskSpec::target)
        .anyMatch(
            target -> target == TaskSpec.Target.FILE || target == TaskSpec.Target.MAPPED_FILE);
  }
}
