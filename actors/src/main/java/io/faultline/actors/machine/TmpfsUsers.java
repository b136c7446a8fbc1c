package io.faultline.actors.machine;

import io.faultline.config.BuildSpec;
import io.faultline.config.Experiment;
import io.faultline.config.ObjectSpec;
import io.faultline.config.ProcessSpec;
import io.faultline.config.TaskSpec;
import io.faultline.config.TracedObjects;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;

/**
 * The address spaces of an experiment, and the tmpfs objects that each uses. The processes come
 * first, and then the workers of builds, each of which runs one process at a time.
 */
final class TmpfsUsers {

  /** The address space of a swapoff, which reads on behalf of everybody. */
  static final int NONE = -1;

  private final List<Integer> spaceOfTask = new ArrayList<>();
  private final List<BitSet> objectsOfSpace = new ArrayList<>();

  TmpfsUsers(Experiment experiment) {
    Indexes objects = new Indexes(TracedObjects.withStated(experiment), ObjectSpec::name);
    for (ProcessSpec process : experiment.processes()) {
      BitSet used = new BitSet();
      TracedObjects.of(process).forEach(object -> used.set(objects.of(object.name())));
      process.tasks().stream()
          .flatMap(task -> task.phases().stream())
          .map(phase -> phase.work())
          .filter(
              work ->
                  work.target() == TaskSpec.Target.MAPPED_OBJECT
                      || work.target() == TaskSpec.Target.OBJECT)
          .forEach(work -> used.set(objects.of(work.vma())));
      add(process.tasks().size(), used);
    }
    spaceOfTask.addAll(Collections.nCopies(experiment.swapoffs().size(), NONE));
    BitSet stated = new BitSet();
    stated.set(0, experiment.objects().size());
    for (BuildSpec build : experiment.builds()) {
      for (int job = 0; job < build.jobs(); job++) {
        add(1, stated);
      }
    }
  }

  private void add(int tasks, BitSet objects) {
    spaceOfTask.addAll(Collections.nCopies(tasks, objectsOfSpace.size()));
    objectsOfSpace.add(objects);
  }

  int spaces() {
    return objectsOfSpace.size();
  }

  int spaceOf(int task) {
    return task >= 0 && task < spaceOfTask.size() ? spaceOfTask.get(task) : NONE;
  }

  /** The indexes of the objects, counted from the first one. */
  int[] objectsOf(int space) {
    return objectsOfSpace.get(space).stream().toArray();
  }
}
