package io.faultline.actors.workload;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.faultline.protocol.CpusMessage;
import io.faultline.protocol.Dispatched;
import io.faultline.protocol.MachineActor;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.OomMessage.Probed;
import io.faultline.protocol.ProcessMessage;
import io.faultline.protocol.ProcessMessage.Populate;
import io.faultline.protocol.ProcessMessage.Probe;
import io.faultline.protocol.ProcessMessage.Run;
import io.faultline.protocol.ProcessMessage.Stop;
import io.faultline.protocol.ProcessMessage.TaskFinished;
import io.faultline.protocol.ProcessMessage.VmaPopulated;
import io.faultline.protocol.TaskMessage;
import io.faultline.protocol.Tracepoints;
import io.faultline.protocol.VmaMessage;
import io.faultline.protocol.VmaMessage.Zap;
import io.faultline.protocol.WorkloadMessage.ProcessFinished;
import io.faultline.protocol.WorkloadMessage.Settled;
import io.faultline.protocol.Zapped;
import io.faultline.protocol.observation.ProcessEvent;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A process: has its memory populated, runs its tasks in the measured phase, and exits. */
@SuppressWarnings("JavaLangClash") // the kernel's word; nothing here starts one of the host's
public final class Process extends MachineActor<ProcessMessage> {

  /**
   * The VMAs and tasks whose pages are stored to before the measured phase.
   *
   * @param vmas VMAs whose pages are all stored to, whatever tasks work on them
   * @param vmaCpus the CPU on which each of those is populated
   * @param tasks tasks that store to the pages they work on
   * @param cpu the CPU on which the process exits
   * @param settles is asked to finish the reclaim and the writes of one VMA before the next is
   *     populated; null if they follow each other at once
   */
  public record Populated(
      List<ActorRef<VmaMessage>> vmas,
      List<Integer> vmaCpus,
      List<ActorRef<TaskMessage>> tasks,
      int cpu,
      @Nullable ActorRef<MemoryMessage> settles) {

    int size() {
      return vmas.size() + tasks.size();
    }
  }

  /** Pages that a process has in a VMA. */
  public record Mapping(ActorRef<VmaMessage> vma, int first, int end) {}

  /**
   * How a process exits, after its tasks have finished.
   *
   * @param mappings what it gives up; empty if it stays
   * @param cpus runs its last thread for that; null if the exit takes no time
   */
  public record Exit(List<Mapping> mappings, @Nullable ActorRef<CpusMessage> cpus) {
    /** The process stays. */
    public static final Exit NEVER = new Exit(List.of(), null);
  }

  private final Tracepoints trace;
  private final int process;
  private final Populated populated;
  private final Exit exit;
  private final List<ActorRef<TaskMessage>> tasks;
  private final BitSet background;
  private final ActorRef<ProcessMessage> self;
  private @Nullable ActorRef<? super ProcessFinished> employer;
  private boolean oneByOne;
  private boolean exiting;
  private boolean exited;
  private int awaited;
  private int lastThread = Zap.NOBODY;
  private int unmapped;

  private Process(
      int process,
      Populated populated,
      Exit exit,
      List<ActorRef<TaskMessage>> tasks,
      BitSet background,
      Tracepoints trace,
      ActorRef<ProcessMessage> self) {
    this.process = process;
    this.trace = trace;
    this.populated = populated;
    this.exit = exit;
    this.tasks = tasks;
    this.background = background;
    this.self = self;
  }

  /**
   * A process that waits to be told what to do.
   *
   * @param process index of the process in the machine
   * @param populated the VMAs and tasks whose pages are stored to before the measured phase
   * @param tasks its tasks; without any it finishes as soon as it runs
   * @param background which of them run for as long as anything else does
   */
  public static Behavior<ProcessMessage> create(
      int process,
      Populated populated,
      Exit exit,
      List<ActorRef<TaskMessage>> tasks,
      BitSet background,
      Tracepoints trace) {
    return Behaviors.setup(
        context ->
            new Process(process, populated, exit, tasks, background, trace, context.getSelf()));
  }

  @Override
  protected void onMessage(ProcessMessage message) {
    if (message instanceof TaskFinished finished) {
      if (trace.isOn()) {
        trace.emit(
            new ProcessEvent.TaskEnded(trace.now(), trace.actor(), trace.task(finished.task())));
      }
      if (exiting && exit.cpus() != null) {
        lastThread = finished.task();
      }
      finished();
    } else if (message instanceof VmaPopulated) {
      finished();
    } else if (message instanceof Settled) {
      populateNext();
    } else if (message instanceof Dispatched dispatched) {
      exitMmap(dispatched.cpu());
    } else if (message instanceof Zapped zapped) {
      exitMmap(zapped.cpu());
    } else if (message instanceof Populate populate) {
      employer = populate.replyTo();
      populate(populate.together());
    } else if (message instanceof ProcessMessage.WarmUp warmUp) {
      employer = warmUp.replyTo();
      begin(tasks.size() - background.cardinality());
      tasks.forEach(task -> task.tell(new TaskMessage.WarmUp(self)));
    } else if (message instanceof Run run) {
      employer = run.replyTo();
      run();
    } else if (message instanceof Stop stop) {
      employer = stop.replyTo();
      begin(background.cardinality());
      background.stream().forEach(task -> tasks.get(task).tell(new TaskMessage.Stop()));
    } else if (message instanceof Probe probe) {
      probe.replyTo().tell(new Probed(process, !exited));
    } else {
      throw unhandled(message);
    }
  }

  /** Has the memory populated, by all at once or one after the other. */
  private void populate(boolean together) {
    begin(populated.size());
    oneByOne = !together;
    int atOnce = oneByOne ? Math.min(1, populated.size()) : populated.size();
    for (int i = 0; i < atOnce; i++) {
      populate(i);
    }
  }

  private void populate(int index) {
    int vmas = populated.vmas().size();
    if (index < vmas) {
      populated
          .vmas()
          .get(index)
          .tell(new VmaMessage.Populate(populated.vmaCpus().get(index), oneByOne, self));
    } else {
      populated.tasks().get(index - vmas).tell(new TaskMessage.Populate(self));
    }
  }

  private void run() {
    if (trace.isOn()) {
      trace.emit(new ProcessEvent.Started(trace.now(), trace.actor()));
    }
    exiting = !exit.mappings().isEmpty();
    begin(tasks.size() - background.cardinality());
    for (ActorRef<TaskMessage> task : tasks) {
      task.tell(new TaskMessage.Run(self));
    }
  }

  private void begin(int howMany) {
    oneByOne = false;
    awaited = howMany;
    tellIfFinished();
  }

  private void finished() {
    awaited--;
    if (oneByOne && awaited > 0) {
      ActorRef<MemoryMessage> memory = populated.settles();
      if (memory == null) {
        populateNext();
      } else {
        memory.tell(new MemoryMessage.Settle(self));
      }
    }
    tellIfFinished();
  }

  private void populateNext() {
    populate(populated.size() - awaited);
  }

  private void tellIfFinished() {
    if (awaited == 0 && exiting) {
      exiting = false;
      exited = true;
      if (trace.isOn()) {
        trace.emit(new ProcessEvent.Exited(trace.now(), trace.actor()));
      }
      awaited = 1;
      if (lastThread == Zap.NOBODY) {
        exitMmap(populated.cpu());
      } else {
        Objects.requireNonNull(exit.cpus()).tell(CpusMessage.Ready.inKernel(lastThread, self));
      }
    } else if (awaited == 0 && employer != null) {
      employer.tell(new ProcessFinished(process));
    }
  }

  /** Unmaps the next VMA, or ends the exit. */
  private void exitMmap(int cpu) {
    if (unmapped < exit.mappings().size()) {
      Mapping mapping = exit.mappings().get(unmapped++);
      mapping.vma().tell(new Zap(lastThread, cpu, mapping.first(), mapping.end(), self));
      return;
    }
    if (lastThread != Zap.NOBODY) {
      Objects.requireNonNull(exit.cpus())
          .tell(new CpusMessage.Sleep(lastThread, CpusMessage.Reason.IDLE));
    }
    finished();
  }
}
