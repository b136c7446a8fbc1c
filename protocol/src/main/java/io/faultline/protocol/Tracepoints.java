package io.faultline.protocol;

import io.faultline.protocol.FaultStep.Hop;
import io.faultline.protocol.observation.Observation;
import io.faultline.protocol.observation.SwapPage;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Where one actor emits its {@link Observation}s. As in the kernel, a tracepoint that is off costs
 * one test of a flag. The caller must therefore test the topic before it builds an observation.
 */
public final class Tracepoints {
  /** A group of tracepoints that are turned on together. */
  public enum Topic {
    /** The entries of the hit ledger. */
    LEDGER,
    /** Each {@link Span}. */
    SPANS,
    /**
     * The stable records and each {@link FaultStep}, in the order of their times. They are complete
     * only in a machine that runs step by step.
     */
    ACTORS
  }

  /** The machine's end of all tracepoints. */
  public interface Sink {
    /** The time on the machine's clock. */
    long clock();

    /** The time on that clock from which observations count. */
    long origin();

    String task(int task);

    SwapPage page(long entry);

    /** The swap entries at those addresses of a device that lie in a swap area. */
    long[] entries(String deviceActor, int[] addresses);

    void emit(Topic topic, Observation observation);
  }

  private int topics;
  private String actor = "";
  private @Nullable Sink sink;

  /** Turns a topic on. */
  public void connect(String actorName, Topic topic, Sink to) {
    actor = actorName;
    topics |= 1 << topic.ordinal();
    sink = to;
  }

  public boolean isOn(Topic topic) {
    return topics != 0 && (topics & 1 << topic.ordinal()) != 0;
  }

  /** Whether {@link Topic#ACTORS} is on. */
  public boolean isOn() {
    return isOn(Topic.ACTORS);
  }

  public void emit(Topic topic, Observation observation) {
    sink().emit(topic, observation);
  }

  /** Emits a record of {@link Topic#ACTORS}. Its time may lie ahead. */
  public void emit(Observation observation) {
    emit(Topic.ACTORS, observation);
  }

  /** Emits a step of a task's fault, if anybody watches. */
  public void step(int task, Hop hop) {
    step(task, hop, 0, false);
  }

  /** The same with the figures that the hop describes. */
  public void step(int task, Hop hop, long value, boolean flag) {
    if (isOn()) {
      step(task, new FaultStep.Plain(hop, value, flag));
    }
  }

  /** Emits a step. The topic must be on. */
  public void step(int task, FaultStep.Detail detail) {
    stepAfter(0, task, detail);
  }

  /** Emits a step that happens later. Threads of the kernel have negative numbers and no faults. */
  public void stepAfter(long nanos, int task, FaultStep.Detail detail) {
    if (task >= 0) {
      emit(new FaultStep(now() + nanos, actor, task(task), detail));
    }
  }

  /** The present, as an observation gives it. */
  public long now() {
    return time(sink().clock());
  }

  /** Converts a time of the machine's clock for an observation. */
  public long time(long clockNanos) {
    return clockNanos - sink().origin();
  }

  public String actor() {
    return actor;
  }

  public String task(int task) {
    return sink().task(task);
  }

  public SwapPage page(long entry) {
    return sink().page(entry);
  }

  public List<SwapPage> pages(long[] entries) {
    return pages(entries, index -> true);
  }

  /** The pages of the entries whose indexes pass a test. */
  public List<SwapPage> pages(long[] entries, IntPredicate chosen) {
    return IntStream.range(0, entries.length)
        .filter(chosen)
        .mapToObj(i -> page(entries[i]))
        .toList();
  }

  /** The swapped pages at addresses of this actor's device. */
  public List<SwapPage> pagesAt(int[] addresses) {
    return pages(sink().entries(actor, addresses));
  }

  private Sink sink() {
    return Objects.requireNonNull(sink);
  }
}
