package io.faultline.virtualtime;

import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import io.faultline.actors.readahead.ReadaheadHeuristic;
import io.faultline.actors.readahead.ReadaheadState;
import io.faultline.actors.virtualtime.Delivery;
import io.faultline.actors.virtualtime.SpareRuntimes;
import io.faultline.actors.virtualtime.VirtualRuntime;
import io.faultline.app.Typed;
import io.faultline.protocol.MachineActor;
import io.faultline.readahead.Sightings;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.Scene;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The call stack of a handler shows which way its message took. */
class DeliveryTest {

  /** For each call of a handler, whether Akka's mailbox, actor cell and interpreter made it. */
  private final Sightings<Boolean> throughAkka = new Sightings<>(Boolean.class);

  private static final List<String> SMALL =
      List.of("processes.p.vmas.v.pages=64", "swap.a.size=4MiB");

  @AfterEach
  void stopListening() {
    throughAkka.close();
  }

  private void forget() {
    throughAkka.all().clear();
  }

  private static void noteStack() {
    List<String> frames =
        Stream.of(new Throwable().getStackTrace())
            .map(frame -> frame.getClassName() + "." + frame.getMethodName())
            .toList();
    Sightings.note(
        frames.containsAll(
                List.of(
                    "akka.dispatch.Mailbox.processMailbox",
                    "akka.actor.ActorCell.invoke",
                    "akka.actor.typed.Behavior$.interpret"))
            && frames.stream().noneMatch(frame -> frame.contains("CarrierQueue")));
  }

  /** Sends an actor three messages, and returns whether its reference was Akka's own. */
  private static boolean tellThrice(VirtualRuntime runtime) {
    ActorRef<String> spawned = runtime.spawn(new Witness(), "witness");
    ActorRef<String> actor = runtime.shortcut(spawned);
    runtime.inject(() -> List.of(0, 1, 2).forEach(at -> runtime.tellAfter(at, actor, "hello")));
    runtime.runUntilIdle();
    assertThat(runtime.deliveries()).isEqualTo(3);
    return actor.getClass() == spawned.getClass();
  }

  @Test
  void akkasDeliveryTakesNoShortcutEvenAfterAFastRuntimeWasKeptForReuse() {
    try (SpareRuntimes spares = new SpareRuntimes()) {
      assertThat(spares.lend(VirtualRuntime.named("either"), DeliveryTest::tellThrice)).isFalse();
      assertThat(throughAkka.all()).containsExactly(false, false, false);

      for (int use = 0; use < 2; use++) {
        forget();
        VirtualRuntime.Builder byAkka = VirtualRuntime.named("either").delivery(Delivery.AKKA);
        assertThat(spares.lend(byAkka, DeliveryTest::tellThrice)).isTrue();
        assertThat(throughAkka.all()).containsExactly(true, true, true);
      }
    }
  }

  @Test
  void aSceneDeliversThroughAkka() {
    try (Scene scene = new Scene()) {
      ActorRef<String> actor = scene.clock().shortcut(scene.spawn(new Witness(), "witness"));
      scene.tell(actor, "one");
      scene.tell(actor, "two");
    }
    assertThat(throughAkka.all()).containsExactly(true, true);
  }

  @Test
  void aScenarioDeliversThroughAkkaUnlessToldOtherwise() {
    Scenario scenario =
        Scenario.of("sequential").set(SMALL.get(0)).set(SMALL.get(1)).decidedBy(OnePage.class);

    assertThatRun(scenario).keepsInvariants();
    assertThat(throughAkka.all()).hasSizeGreaterThan(10).containsOnly(true);

    forget();
    assertThatRun(scenario.withFastDelivery()).keepsInvariants();
    assertThat(throughAkka.all()).containsOnly(false);
  }

  @Test
  void theCommandLineDeliversFastUnlessToldOtherwise() {
    String fast = eventHashOfRun();
    assertThat(throughAkka.all()).containsOnly(false);

    forget();
    assertThat(eventHashOfRun("--delivery", "akka")).isEqualTo(fast);
    assertThat(throughAkka.all()).containsOnly(true);
  }

  private static String eventHashOfRun(String... options) {
    List<String> words = new ArrayList<>(List.of("run", "sequential", "--event-hash"));
    SMALL.forEach(setting -> words.add("--set=" + setting));
    words.add("--set=readahead.algorithm=\"" + OnePage.class.getName() + "\"");
    words.add("--format=json");
    words.addAll(List.of(options));
    return Typed.typed(words.toArray(String[]::new)).json().get("eventHash").asText();
  }

  private static final class Witness extends MachineActor<String> {

    @Override
    protected void onMessage(String message) {
      noteStack();
    }
  }

  /** A heuristic is called by an actor in the middle of the fault path. */
  public static final class OnePage implements ReadaheadHeuristic {

    @Override
    public int window(ReadaheadState state, long position, int pageCluster) {
      noteStack();
      state.set(0, position, 1);
      return 1;
    }
  }
}
