package io.faultline.actors.machine;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.faultline.actors.vma.Mm;
import io.faultline.actors.vma.MmLockRules;
import io.faultline.actors.vma.MmLocks;
import io.faultline.actors.work.WorkAccount;
import io.faultline.config.Experiment;
import io.faultline.config.KernelRule;
import io.faultline.config.ProcessSpec;
import io.faultline.config.TaskLife;
import io.faultline.protocol.CpusMessage;
import io.faultline.protocol.MmMessage;
import io.faultline.protocol.VirtualClock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Makes an {@link Mm} for each process whose threads can contend for its locks. */
final class MmWiring {
  private final MachineState state;
  private final Experiment experiment;
  private final MmLockRules rules;
  private final List<@Nullable ActorRef<MmMessage>> ofTask;

  MmWiring(MachineState state) {
    this.state = state;
    this.experiment = state.experiment;
    boolean bypasses =
        KernelRule.SYNCHRONOUS_READS_SKIP_SWAP_CACHE.in(experiment.kernel())
            || KernelRule.SYNCHRONOUS_READS_ARE_ALONE.in(experiment.kernel());
    boolean anyDrive =
        state.areas.stream()
            .anyMatch(area -> state.devices.get(area.device()).spec().model().queued());
    this.rules = new MmLockRules(experiment, anyDrive || !bypasses);
    this.ofTask = new ArrayList<>(Collections.nCopies(state.runnables(), null));
  }

  void spawn(
      ActorContext<?> context,
      VirtualClock clock,
      Function<String, WorkAccount> workAccounts,
      ActorRef<CpusMessage> cpus) {
    for (int index = 0; index < experiment.processes().size(); index++) {
      ProcessSpec process = experiment.processes().get(index);
      if (contends(process)) {
        List<Integer> tasks = state.tasksOf(index);
        Mm.Surroundings outside =
            new Mm.Surroundings(
                clock,
                rules,
                experiment.kernel(),
                state.newLocks(),
                workAccounts.apply(experiment.order().identity("mm", index, process.name())),
                state.observations.of("mm-" + process.name()),
                cpus);
        ActorRef<MmMessage> mm =
            clock.shortcut(context.spawn(Mm.create(tasks, outside), "mm-" + process.name()));
        tasks.forEach(task -> ofTask.set(task, mm));
      }
    }
  }

  /** Without a writer, threads compete only for the cache lines of the locks. */
  private boolean contends(ProcessSpec process) {
    return experiment.machine().cpus() > 1
        && process.tasks().size() > 1
        && (experiment.machine().cpu().model().lineTransferNanos() > 0
            || process.tasks().stream()
                .flatMap(task -> task.phases().stream())
                .anyMatch(phase -> phase.giveBack() == TaskLife.GiveBack.MUNMAP));
  }

  /** Creates the access of a VMA or a page cache to these locks. */
  MmLocks locksFor(int vma) {
    MmLocks locks = new MmLocks(rules, vma, ofTask::get);
    state.mmLocks.add(locks);
    return locks;
  }
}
