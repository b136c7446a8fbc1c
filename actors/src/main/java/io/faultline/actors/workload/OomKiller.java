package io.faultline.actors.workload;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.faultline.protocol.MachineActor;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.AddOomKiller;
import io.faultline.protocol.MemoryMessage.Oom;
import io.faultline.protocol.MemoryMessage.OomHandled;
import io.faultline.protocol.OomMessage;
import io.faultline.protocol.OomMessage.Counted;
import io.faultline.protocol.OomMessage.Died;
import io.faultline.protocol.OomMessage.Invoke;
import io.faultline.protocol.TaskMessage;
import io.faultline.protocol.TaskMessage.Kill;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.VmaMessage.CountPages;
import io.faultline.protocol.VmaMessage.Reap;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The OOM killer (mm/oom_kill.c): of the processes of a group, or of all, it kills the one with the
 * most pages in memory and on swap, and takes them from it at once.
 */
public final class OomKiller extends MachineActor<OomMessage> {

  /** Who called for it sleeps a tick, so that the victim can go. */
  private static final long TICK_NANOS = 1_000_000;

  /**
   * A process, or a job of a build.
   *
   * @param sharesPages whether it brings pages of objects or files in, so that it counts without
   *     any of its own
   */
  public record Candidate(
      String name,
      int group,
      List<Process.Mapping> mappings,
      List<ActorRef<TaskMessage>> tasks,
      boolean sharesPages) {}

  /**
   * Who was killed, when and why.
   *
   * @param atNanos virtual time; in a report from the start of the measured phase, so below 0
   *     before it
   */
  public record Victim(
      String process, long atNanos, long residentPages, long swappedPages, String why) {

    /** The same with its time counted from another. */
    public Victim since(long nanos) {
      return new Victim(process, atNanos - nanos, residentPages, swappedPages, why);
    }
  }

  private final List<Candidate> candidates;
  private final List<Victim> victims;
  private final VirtualClock clock;
  private final ActorRef<MemoryMessage> memory;
  private final ActorRef<OomMessage> self;
  private final long[] resident;
  private final long[] swapped;
  private final int[] dying;
  private final BitSet killed = new BitSet();
  private Invoke invoked = new Invoke(0, "");
  private int awaited;

  private OomKiller(
      List<Candidate> candidates,
      List<Victim> victims,
      VirtualClock clock,
      ActorRef<MemoryMessage> memory,
      ActorRef<OomMessage> self) {
    this.candidates = candidates;
    this.victims = victims;
    this.clock = clock;
    this.memory = memory;
    this.self = self;
    resident = new long[candidates.size()];
    swapped = new long[resident.length];
    dying = new int[resident.length];
    memory.tell(new AddOomKiller(self));
  }

  /** The killer of a machine; it adds to the victims, which it owns from now on. */
  public static Behavior<OomMessage> create(
      List<Candidate> candidates,
      List<Victim> victims,
      VirtualClock clock,
      ActorRef<MemoryMessage> memory) {
    return Behaviors.setup(
        context ->
            new OomKiller(List.copyOf(candidates), victims, clock, memory, context.getSelf()));
  }

  @Override
  protected void onMessage(OomMessage message) {
    if (message instanceof Invoke invoke) {
      invoked = invoke;
      inReach().forEach(this::count);
      selectIfCounted();
    } else if (message instanceof Counted counted) {
      resident[counted.process()] += counted.resident();
      swapped[counted.process()] += counted.swapped();
      awaited--;
      selectIfCounted();
    } else if (message instanceof Died died) {
      if (--dying[died.process()] == 0) {
        reap(died.process());
      }
    } else {
      throw unhandled(message);
    }
  }

  private List<Integer> inReach() {
    return IntStream.range(0, candidates.size())
        .filter(each -> invoked.group() == 0 || candidates.get(each).group() == invoked.group())
        .boxed()
        .toList();
  }

  private void count(int process) {
    resident[process] = 0;
    swapped[process] = 0;
    for (Process.Mapping mapping : candidates.get(process).mappings()) {
      awaited++;
      mapping.vma().tell(new CountPages(process, mapping.first(), mapping.end(), self));
    }
  }

  private long badness(int process) {
    return resident[process] + swapped[process] + (candidates.get(process).sharesPages() ? 1 : 0);
  }

  /** {@code select_bad_process}. */
  private void selectIfCounted() {
    if (awaited > 0) {
      return;
    }
    boolean anyDying = inReach().stream().anyMatch(each -> dying[each] > 0);
    Optional<Integer> worst =
        inReach().stream()
            .filter(
                each ->
                    !killed.get(each)
                        && (anyDying ? resident[each] + swapped[each] : badness(each)) > 0)
            .max(Comparator.comparingLong(this::badness));

    worst.ifPresent(this::kill);
    clock.tellAfter(
        TICK_NANOS,
        memory,
        new OomHandled(worst.isPresent() ? Oom.KILLED : anyDying ? Oom.DYING : Oom.NOBODY));
  }

  private void kill(int process) {
    Candidate victim = candidates.get(process);
    victims.add(
        new Victim(victim.name(), clock.now(), resident[process], swapped[process], invoked.why()));
    killed.set(process);
    dying[process] = victim.tasks().size();
    victim.tasks().forEach(task -> task.tell(new Kill(process, self)));
    reap(process);
  }

  private void reap(int process) {
    candidates
        .get(process)
        .mappings()
        .forEach(each -> each.vma().tell(new Reap(each.first(), each.end())));
  }
}
