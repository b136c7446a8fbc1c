package io.faultline.scenario;

import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.faultline.device.DriveActor;
import io.faultline.testkit.Probe;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.Scene;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Death watch and ask in users' actors stay repeatable, and in virtual time. */
@Isolated
class WatchAndAskTest {

  private static final String CASES = "src/test/resources/cases/user-actors/";

  @Test
  void aRunWithManyWatchersRepeats() {
    Scenario watchers =
        Scenario.of(CASES + "watchers.conf").withSource(Path.of(CASES, "Watchers.java"));

    assertThatRun(watchers).repeats();
  }

  @Test
  void watchersHearOfAnEndOnceAndInTheOrderOfTheirNames() {
    try (Scene scene = new Scene()) {
      Probe<Integer> heard = scene.probe("heard");
      scene.spawn(
          Behaviors.<String>setup(
              parent -> {
                ActorRef<String> watched =
                    parent.spawn(Behaviors.receiveMessage(stop -> Behaviors.stopped()), "watched");
                for (int i = 9; i >= 0; i--) {
                  parent.spawn(watcher(watched, i, heard.ref()), "watcher-" + i);
                }
                parent.scheduleOnce(Duration.ofNanos(1), watched, "stop");
                return Behaviors.ignore();
              }),
          "user-parent");
      scene.runUntilIdle();

      assertThat(heard.unread()).isEqualTo(IntStream.range(0, 10).boxed().toList());
    }
  }

  private static Behavior<Integer> watcher(ActorRef<?> watched, int number, ActorRef<Integer> to) {
    return Behaviors.setup(
        context -> {
          context.watchWith(watched, number);
          return Behaviors.receiveMessage(
              gone -> {
                to.tell(gone);
                return Behaviors.same();
              });
        });
  }

  @Test
  void aTimerInTheMessageFactoryOfAnAskIsNotItsTimeout() {
    List<Object> ticks = new ArrayList<>();
    Behavior<Object> drive =
        Behaviors.withTimers(
            timers ->
                Behaviors.setup(
                    context -> {
                      ActorRef<ActorRef<String>> model =
                          context.spawnAnonymous(
                              Behaviors.receiveMessage(
                                  replyTo -> {
                                    replyTo.tell("ok");
                                    return Behaviors.same();
                                  }));
                      return Behaviors.receiveMessage(
                          message -> {
                            if (message instanceof DriveActor.Request request) {
                              context.ask(
                                  String.class,
                                  model,
                                  Duration.ofSeconds(1),
                                  replyTo -> {
                                    timers.startSingleTimer("tick", Duration.ofNanos(10));
                                    return replyTo;
                                  },
                                  (reply, failure) ->
                                      (Runnable)
                                          () ->
                                              context.scheduleOnce(
                                                  Duration.ofNanos(1000),
                                                  request.replyTo(),
                                                  request.done()));
                            } else if (message instanceof Runnable answer) {
                              answer.run();
                            } else {
                              ticks.add(message);
                            }
                            return Behaviors.same();
                          });
                    }));

    assertThatRun(Scenario.of(CASES + "two.conf").withDrive("d", drive)).keepsInvariants();
    assertThat(ticks).isNotEmpty();
  }
}
