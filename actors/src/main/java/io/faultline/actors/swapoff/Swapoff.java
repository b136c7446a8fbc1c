package io.faultline.actors.swapoff;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.faultline.config.SwapoffSpec;
import io.faultline.config.SwapoffSpec.Order;
import io.faultline.config.SwapoffSpec.Variant;
import io.faultline.protocol.CpusMessage;
import io.faultline.protocol.CpusMessage.Ready;
import io.faultline.protocol.CpusMessage.Reason;
import io.faultline.protocol.CpusMessage.Sleep;
import io.faultline.protocol.CpusMessage.Yield;
import io.faultline.protocol.Dispatched;
import io.faultline.protocol.MachineActor;
import io.faultline.protocol.MemoryMessage;
import io.faultline.protocol.MemoryMessage.SwapoffBegan;
import io.faultline.protocol.SwapAreasMessage;
import io.faultline.protocol.SwapAreasMessage.CountInUse;
import io.faultline.protocol.SwapAreasMessage.Deactivate;
import io.faultline.protocol.SwapAreasMessage.SwapoffEnded;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.SwapCacheMessage.FreeUnreferenced;
import io.faultline.protocol.SwapCacheMessage.NextInUse;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.SwapoffMessage;
import io.faultline.protocol.SwapoffMessage.Begin;
import io.faultline.protocol.SwapoffMessage.GiveUp;
import io.faultline.protocol.SwapoffMessage.InUse;
import io.faultline.protocol.SwapoffMessage.NextSlot;
import io.faultline.protocol.SwapoffMessage.Progress;
import io.faultline.protocol.SwapoffMessage.Resume;
import io.faultline.protocol.SwapoffMessage.Unused;
import io.faultline.protocol.UnuseRules;
import io.faultline.protocol.UnuseRules.Hits;
import io.faultline.protocol.UnuseRules.Reads;
import io.faultline.protocol.VirtualClock;
import io.faultline.protocol.VmaMessage;
import io.faultline.protocol.VmaMessage.Unuse;
import io.faultline.protocol.VmaMessage.UnuseSlot;
import io.faultline.protocol.WorkloadMessage.SwapoffFinished;
import java.util.List;
import java.util.Objects;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A {@code swapoff}: brings every page of one swap area back into memory ({@code try_to_unuse},
 * mm/swapfile.c). It visits the page tables one after the other; kernels before v5.1 visit the
 * slots and look for each in all page tables. It repeats this while any slot is in use, and runs on
 * a processor as tasks do.
 */
public final class Swapoff extends MachineActor<SwapoffMessage> {

  /**
   * The actors that a swapoff talks to.
   *
   * @param vmas all VMAs of the machine, in the order in which they are visited
   * @param rcuNanos how long a successful swapoff sleeps at its end, as in {@link RcuWait#nanos}
   */
  public record Surroundings(
      VirtualClock clock,
      List<ActorRef<VmaMessage>> vmas,
      ActorRef<SwapCacheMessage> swapCache,
      ActorRef<SwapAreasMessage> swapAreas,
      ActorRef<MemoryMessage> memory,
      ActorRef<CpusMessage> cpus,
      LongUnaryOperator rcuNanos) {}

  /**
   * The measured phase begins this long after a timer tick. It is fitted to the recorder's guest,
   * with the empty swapoffs 045 and 194 in timed/hunt.
   */
  private static final long TICK_PHASE_NANOS = 400_000;

  /** Pause between two passes, in which the holders of the last slots can make progress. */
  private static final long PASS_NANOS = 10_000;

  private static final long LONGEST_PASS_NANOS = 1_000_000;

  /**
   * Consecutive passes that bring pages in but free no slot, after which the user interrupts
   * swapoff. This happens to pages that several processes share when memory is short: before the
   * last process has its page, reclaim has taken it from the first again, to the same slot.
   */
  private static final int PASSES_IN_VAIN = 8;

  private final int task;
  private final int area;
  private final SwapoffSpec spec;
  private final UnuseRules rules;
  private final SwapoffRecord record;
  private final Surroundings outside;
  private final ActorRef<SwapoffMessage> self;
  private @Nullable ActorRef<? super SwapoffFinished> employer;
  private int number;

  /** A timer tick. A swapoff that follows another begins at the tick that ended it. */
  private long tickAt;

  private boolean running;
  private boolean outOfMemory;
  private boolean over;
  private int cpu;
  private long sliceEnd;
  private Runnable resumeWith = () -> {};
  private long fewestSlots = Long.MAX_VALUE;
  private long pagesBefore;
  private int passesInVain;
  private long progressAt;

  private int vma;
  private int nextPage;
  private long entry;
  private int firstVma;
  private int vmasSearched;

  private Swapoff(
      int task,
      int area,
      SwapoffSpec spec,
      SwapoffRecord record,
      Surroundings outside,
      ActorRef<SwapoffMessage> self) {
    this.task = task;
    this.area = area;
    this.spec = spec;
    this.rules = rules(spec.variant());
    this.record = record;
    this.outside = outside;
    this.self = self;
  }

  /**
   * A swapoff that waits for its time.
   *
   * @param task index by which the processors and VMAs know it, after those of all tasks
   * @param area index of its area
   * @param record filled with its results; owned by this actor from now on
   */
  public static Behavior<SwapoffMessage> create(
      int task, int area, SwapoffSpec spec, SwapoffRecord record, Surroundings outside) {
    return Behaviors.setup(
        context ->
            new Swapoff(
                task, area, spec, record, outside, outside.clock().shortcut(context.getSelf())));
  }

  @Override
  protected void onMessage(SwapoffMessage message) {
    if (message instanceof Unused unused) {
      onUnused(unused);
    } else if (message instanceof NextSlot next) {
      onNextSlot(next.entry());
    } else if (message instanceof Resume) {
      resume();
    } else if (message instanceof Dispatched dispatched) {
      onDispatched(dispatched);
    } else if (message instanceof InUse inUse) {
      onInUse(inUse.slots());
    } else if (message instanceof GiveUp) {
      giveUp();
    } else if (message instanceof Begin begin) {
      employer = begin.replyTo();
      number = begin.swapoff();
      tickAt = outside.clock().now() - (spec.after().isEmpty() ? TICK_PHASE_NANOS : 0);
      if (spec.startNanos() == 0) {
        resume();
      } else {
        outside.clock().tellAfter(spec.startNanos(), self, new Resume());
      }
    } else {
      throw unhandled(message);
    }
  }

  private static UnuseRules rules(Variant variant) {
    return switch (variant) {
      case KERNEL -> new UnuseRules(false, false, Reads.PAGE, Hits.KEPT);
      case VANILLA -> new UnuseRules(false, false, Reads.WINDOW, Hits.KEPT);
      case FIXED -> new UnuseRules(false, false, Reads.LARGEST_WINDOW, Hits.KEPT);
      case LOOKUP_AND_ALWAYS_READAHEAD ->
          new UnuseRules(true, true, Reads.WINDOW_ALWAYS, Hits.KEPT);
      case HITS_PLUS_PLUS -> new UnuseRules(false, false, Reads.WINDOW, Hits.INCREMENTED);
      case HITS_EQUAL_LAST -> new UnuseRules(false, false, Reads.WINDOW, Hits.SET_TO_LAST_WINDOW);
      case LOOKUP_WITH_HITS_EQUAL_LAST ->
          new UnuseRules(true, true, Reads.WINDOW, Hits.SET_TO_LAST_WINDOW);
      case LOOKUP_CORRECT -> new UnuseRules(true, true, Reads.WINDOW, Hits.KEPT);
      case LOOKUP_WITHOUT_HITS -> new UnuseRules(true, false, Reads.WINDOW, Hits.KEPT);
    };
  }

  /** Its start has come, or the time that it owed has passed. */
  private void resume() {
    if (!running) {
      resumeWith = this::deactivate;
      outside.cpus().tell(Ready.inKernel(task, self));
    } else if (outside.clock().now() >= sliceEnd) {
      outside.cpus().tell(new Yield(task, self));
    } else {
      resumeWith.run();
    }
  }

  private void onDispatched(Dispatched dispatched) {
    if (!running) {
      running = true;
      record.started(outside.clock().now());
      progressAt = outside.clock().now();
      outside.memory().tell(new SwapoffBegan(self));
    }
    runsOn(dispatched.cpu(), dispatched.sliceEnd());
    resumeWith.run();
  }

  private void runsOn(int newCpu, long newSliceEnd) {
    cpu = newCpu;
    sliceEnd = newSliceEnd;
  }

  private void deactivate() {
    outside.swapAreas().tell(new Deactivate(area, self));
  }

  private void countInUse() {
    outside.swapAreas().tell(new CountInUse(area, self));
  }

  private void findNextSlot(long after) {
    outside.swapCache().tell(new NextInUse(after, self));
  }

  /** Begins a pass, unless no slot is left. */
  private void onInUse(long slots) {
    record.slotsLeft(slots);
    if (outOfMemory || slots == 0) {
      finish(slots == 0 && !over);
    } else if (inVain(slots)) {
      record.interrupt();
      finish(false);
    } else if (spec.order() == Order.SLOTS) {
      findNextSlot(SwapEntry.of(area, 0));
    } else {
      vma = 0;
      nextPage = 0;
      unuse();
    }
  }

  private boolean inVain(long slots) {
    if (slots < fewestSlots || record.pages() > pagesBefore) {
      progressAt = outside.clock().now();
    }
    if (slots < fewestSlots) {
      fewestSlots = slots;
      passesInVain = 0;
    } else if (record.pages() > pagesBefore) {
      passesInVain++;
    }
    pagesBefore = record.pages();
    return passesInVain == PASSES_IN_VAIN;
  }

  private void unuse() {
    outside.vmas().get(vma).tell(new Unuse(task, cpu, sliceEnd, area, nextPage, rules, self));
  }

  private void onUnused(Unused unused) {
    record.mapped(unused.mapped());
    runsOn(unused.cpu(), unused.sliceEnd());
    if (outOfMemory || unused.progress() == Progress.NO_MEMORY) {
      outOfMemory = true;
      countInUse();
    } else if (spec.order() == Order.SLOTS) {
      onSearched(unused);
    } else {
      onWalked(unused);
    }
  }

  private void onWalked(Unused unused) {
    nextPage = unused.next();
    if (unused.progress() == Progress.DONE) {
      vma++;
      nextPage = 0;
    }
    if (vma < outside.vmas().size()) {
      continueAfter(unused.owedNanos(), this::unuse);
    } else {
      countAgainAfter(unused.owedNanos());
    }
  }

  private void countAgainAfter(long owedNanos) {
    outside.swapCache().tell(new FreeUnreferenced(area, cpu));
    continueAfter(owedNanos + pauseNanos(), this::countInUse);
  }

  /** Passes that only wait for a task become rarer, which adds at most 2 % to that wait. */
  private long pauseNanos() {
    long waited = record.pages() == pagesBefore ? outside.clock().now() - progressAt : 0;
    return Math.max(PASS_NANOS, Math.min(waited / 64, LONGEST_PASS_NANOS));
  }

  private void onNextSlot(long found) {
    if (found == SwapEntry.NONE) {
      countAgainAfter(0);
      return;
    }
    entry = found;
    vma = firstVma;
    vmasSearched = 0;
    search();
  }

  private void search() {
    outside.vmas().get(vma).tell(new UnuseSlot(task, cpu, sliceEnd, entry, self));
  }

  /** The search for the next page begins where this one was found. */
  private void onSearched(Unused unused) {
    vmasSearched++;
    int vmas = outside.vmas().size();
    if (unused.mapped() > 0) {
      firstVma = vma;
    }
    if (unused.mapped() > 0 || vmasSearched == vmas) {
      continueAfter(unused.owedNanos(), () -> findNextSlot(entry));
    } else {
      vma = (vma + 1) % vmas;
      continueAfter(unused.owedNanos(), this::search);
    }
  }

  private void continueAfter(long owedNanos, Runnable next) {
    if (owedNanos == 0 && outside.clock().now() < sliceEnd) {
      next.run();
      return;
    }
    resumeWith = next;
    outside.clock().tellAfter(owedNanos, self, new Resume());
  }

  /**
   * Gives the area back at once, wherever the walk is: a task that waits for memory may hold the
   * processor that the walk needs to finish.
   */
  private void giveUp() {
    outOfMemory = true;
    end(false);
  }

  private void finish(boolean emptied) {
    long sleepNanos = emptied ? outside.rcuNanos().applyAsLong(outside.clock().now() - tickAt) : 0;
    record.finished(outside.clock().now() + sleepNanos, emptied);
    end(emptied);
    outside.cpus().tell(new Sleep(task, Reason.IDLE));
    ActorRef<? super SwapoffFinished> waiting = Objects.requireNonNull(employer);
    if (sleepNanos == 0) {
      waiting.tell(new SwapoffFinished(number));
    } else {
      outside.clock().tellAfter(sleepNanos, waiting, new SwapoffFinished(number));
    }
  }

  private void end(boolean emptied) {
    if (!over) {
      over = true;
      outside.swapAreas().tell(new SwapoffEnded(area, emptied, self));
    }
  }
}
