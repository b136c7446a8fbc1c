package io.faultline.virtualtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.faultline.actors.machine.Machine;
import io.faultline.actors.observe.EventLog;
import io.faultline.actors.virtualtime.MachineFailure;
import io.faultline.actors.virtualtime.VirtualRuntime;
import io.faultline.config.Interleaving;
import io.faultline.invariants.CheckedRun;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An actor that uses the state of others runs alone, also when host threads race. */
@Tag("integration")
class ExclusiveTurnsTest {

  private static final int ACTORS = 6;
  private static final int TURNS = 50;

  private static final String SMALL =
      """
      interleaving = "parallel:4"
      machine.memory = 4MiB
      devices.d.model = zram
      swap.s { device = d, size = 4MiB }
      processes.p { vmas.v.pages = 64, tasks.t { vma = v, pattern = sequential } }
      """;

  /** The workload has just sent messages to memory and to the CPUs, and three carriers are idle. */
  @RepeatedTest(5)
  void noActorReceivesAMessageWhileTheMeasuredPhaseBegins() {
    StringWriter log = new StringWriter();
    List<String> sinceMilestone = new ArrayList<>();
    new Machine(CheckedRun.read(SMALL))
        .withEventLog(new EventLog(log, "\"test\":true"))
        .onMeasuring(
            () -> {
              letOthersRun(100);
              log.toString()
                  .lines()
                  .dropWhile(line -> !line.contains("\"event\":\"measuring\""))
                  .forEach(sinceMilestone::add);
            })
        .run();
    assertThat(sinceMilestone).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"fifo", "parallel:1", "parallel:2", "parallel:4"})
  void anExclusiveTurnOverlapsNoOtherTurn(String interleaving) {
    AtomicInteger begun = new AtomicInteger();
    AtomicInteger ended = new AtomicInteger();
    try (VirtualRuntime runtime = start(interleaving)) {
      race(
          runtime,
          () -> {
            begun.incrementAndGet();
            letOthersRun(1);
            ended.incrementAndGet();
          },
          () -> {
            int endedBefore = ended.get();
            begun.incrementAndGet();
            letOthersRun(1);
            if (begun.get() != endedBefore + 1) {
              throw new IllegalStateException("another actor ran");
            }
            ended.incrementAndGet();
          });
    }
    assertThat(ended).hasValue(ACTORS * TURNS);
  }

  @Test
  void aFailureInAnExclusiveTurnEndsTheRun() {
    Runnable failing =
        () -> {
          throw new IllegalStateException("broken");
        };
    try (VirtualRuntime runtime = start("parallel:4")) {
      assertThatThrownBy(() -> race(runtime, () -> {}, failing))
          .isInstanceOf(MachineFailure.class)
          .hasMessageContaining("broken");
    }
  }

  private static VirtualRuntime start(String interleaving) {
    return VirtualRuntime.named("turns").interleaving(Interleaving.parse(interleaving)).start();
  }

  /** Keeps actors of both kinds busy within one instant. */
  private static void race(VirtualRuntime runtime, Runnable ordinary, Runnable exclusive) {
    List<ActorRef<Integer>> actors = new ArrayList<>();
    for (int i = 0; i < ACTORS; i++) {
      Behavior<Integer> behavior =
          i % 2 == 0 ? repeating(ordinary) : runtime.exclusive(Integer.class, repeating(exclusive));
      actors.add(runtime.spawn(behavior, "actor-" + i));
    }
    runtime.inject(() -> actors.forEach(actor -> actor.tell(TURNS)));
    runtime.runUntilIdle();
  }

  private static Behavior<Integer> repeating(Runnable turn) {
    return Behaviors.receive(
        (context, left) -> {
          turn.run();
          if (left > 1) {
            context.getSelf().tell(left - 1);
          }
          return Behaviors.same();
        });
  }

  @SuppressWarnings(
      "ThreadPriorityCheck") // It makes a defect likelier to show, and no pass needs it.
  private static void letOthersRun(int times) {
    for (int i = 0; i < times; i++) {
      Thread.yield();
    }
  }
}
