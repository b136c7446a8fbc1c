package io.faultline.scenario;

import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import io.faultline.actors.readahead.ReadaheadState;
import io.faultline.actors.readahead.StatisticsActor;
import io.faultline.actors.readahead.StatisticsActor.Message;
import io.faultline.actors.readahead.StatisticsActor.Miss;
import io.faultline.config.ConfigError;
import io.faultline.device.DriveActor;
import io.faultline.device.DriveActor.Done;
import io.faultline.device.DriveActor.Request;
import io.faultline.protocol.VirtualClock;
import io.faultline.testkit.Probe;
import io.faultline.testkit.RunAssert;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.Scene;
import io.faultline.testkit.SteppedMachine;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class UserActorTest {
  private static final Duration LATENCY = Duration.ofNanos(100_000);

  private static final Scenario READER =
      Scenario.text(
          """
          readahead = cluster
          devices.d { model = null-blk, latency = 100us }
          swap.s { device = d, size = 16MiB }
          processes.p { vmas.v.pages = 64, tasks.t { vma = v, pattern = sequential } }
          """);

  private static final Scenario BUSY =
      Scenario.text(
          """
          kernel = "6.12"
          machine.cpus = 3
          devices.d { model = null-blk, latency = 100us }
          swap.s { device = d, size = 32MiB }
          groups.g.memory-max = 2MiB
          processes.p {
            group = g
            vmas.v.pages = 1536
            tasks.seq { copies = 2, split = true, vma = v, pattern = sequential, write = true }
            tasks.rnd { copies = 2, vma = v, pattern = random, accesses = 300 }
          }
          """);

  /** A copy of the model null-blk. */
  public static final class Constant implements DriveActor {
    @Override
    public Behavior<Request> create(VirtualClock clock) {
      return constant();
    }
  }

  /** A copy of the kernel's cluster readahead. */
  public static final class Cluster implements StatisticsActor {
    @Override
    public Behavior<Message> create(VirtualClock clock, ReadaheadState state) {
      return onEach(
          message -> {
            if (message instanceof Miss miss) {
              miss.replyTo().tell(miss.window(state.window(miss.position(), miss.pageCluster())));
            } else {
              state.hit();
            }
          });
    }
  }

  private static Behavior<Request> constant() {
    return Behaviors.receive(
        (context, request) -> {
          context.scheduleOnce(LATENCY, request.replyTo(), request.done());
          return Behaviors.same();
        });
  }

  private static <T> Behavior<T> onEach(Consumer<T> action) {
    return Behaviors.receiveMessage(
        message -> {
          action.accept(message);
          return Behaviors.same();
        });
  }

  private static List<Double> results(Scenario scenario) {
    RunAssert run = assertThatRun(scenario).keepsInvariants();
    return Stream.of("slowest", "pgmajfault", "pswpin", "pswpout", "swap_ra", "swap_ra_hit")
        .map(run::value)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "interleaving=fifo",
        "interleaving=shuffled",
        "devices.d.scheduler=mq-deadline",
        "machine.initial-readahead=cold",
        "readahead.scope=task"
      })
  void copiesOfTheBuiltInActorsGiveTheSameTimesAndCounters(String setting) {
    Scenario builtIn = BUSY.set("readahead=cluster").set(setting).withFastDelivery();

    assertThat(results(builtIn))
        .doesNotContain(0.0)
        .isEqualTo(results(builtIn.withDrive("d", new Constant())))
        .isEqualTo(results(builtIn.withStatistics(new Cluster())));
  }

  @Test
  void aCopyOfVmaReadaheadGivesTheSameTimesAndCounters() {
    StatisticsActor copy =
        (clock, state) ->
            UserActorTest.<Message>onEach(
                message -> {
                  if (message instanceof Miss miss) {
                    state.set(
                        Math.min(63, state.hits()), miss.previousPosition(), state.lastWindow());
                    miss.replyTo()
                        .tell(miss.window(state.window(miss.position(), miss.pageCluster())));
                  } else {
                    state.hit();
                  }
                });
    Scenario builtIn = BUSY.set("readahead=vma");

    assertThat(results(builtIn.withStatistics(copy))).isEqualTo(results(builtIn));
  }

  @Test
  void aSlowAnswerDelaysTheFault() {
    StatisticsActor slow =
        (clock, start) ->
            UserActorTest.<Message>onEach(
                message -> {
                  if (message instanceof Miss miss) {
                    clock.tellAfter(1_000_000, miss.replyTo(), miss.window(8));
                  }
                });

    assertThatRun(READER.withStatistics(slow)).nanos("p.t").isBetween(8_000_000L, 11_000_000L);
    assertThatRun(BUSY.withStatistics(slow)).keepsInvariants();
    assertThatRun(BUSY.set("readahead=cluster").withStatistics(slow)).keepsInvariants();
  }

  @Test
  void anAssertionOnTheHitsOfAnActorCannotPassByAccident() {
    RunAssert run = assertThatRun(READER.withStatistics(new Cluster()));

    assertThatThrownBy(() -> run.hits("p.t", "p.t")).hasMessageContaining("statistics actor");
    assertThatThrownBy(run::crossTalk).hasMessageContaining("statistics actor");
  }

  private record Answered(Request request) {}

  /**
   * Stashes for 50 ms. Then it asks a child, whose reply to every second request comes too late.
   */
  private static Behavior<Object> usingAkka() {
    return Behaviors.withTimers(
        timers ->
            Behaviors.withStash(
                100,
                stash -> {
                  timers.startSingleTimer("ready", Duration.ofMillis(50));
                  return Behaviors.receiveMessage(
                      message -> {
                        if (message.equals("ready")) {
                          return stash.unstashAll(asking());
                        }
                        stash.stash(message);
                        return Behaviors.same();
                      });
                }));
  }

  private static Behavior<Object> asking() {
    return Behaviors.receive(
        (context, message) -> {
          if (message instanceof Request request) {
            Behavior<ActorRef<Done>> once =
                Behaviors.receive(
                    (child, replyTo) -> {
                      child.scheduleOnce(
                          LATENCY.multipliedBy(request.id() % 2 == 0 ? 3 : 1),
                          replyTo,
                          request.done());
                      return Behaviors.stopped();
                    });
            context.ask(
                Done.class,
                context.spawnAnonymous(once),
                LATENCY.multipliedBy(2),
                replyTo -> replyTo,
                (done, timeout) -> new Answered(request));
          } else if (message instanceof Answered answered) {
            answered.request().replyTo().tell(answered.request().done());
          }
          return Behaviors.same();
        });
  }

  @Test
  void timersStashingChildrenAndAskRunInVirtualTime() {
    Scenario single = READER.set("machine.page-cluster=0");
    double builtIn = assertThatRun(single).value("slowest");
    RunAssert run = assertThatRun(single.withDrive("d", usingAkka())).repeats();

    // The first request arrives a few microseconds into the 50 ms, and 32 requests time out.
    assertThat(run.value("slowest") - builtIn - 32 * 100_000).isBetween(49_950_000.0, 50_000_000.0);
    run.hasTheEventsOf(single.withDrive("d", usingAkka()).withFastDelivery());
  }

  @Test
  void aSupervisedActorRestartsAfterItsBackoff() {
    Behavior<Request> fragile =
        onEach(
            request -> {
              request.replyTo().tell(request.done());
              if (request.id() == 2) {
                throw new IllegalStateException("reset");
              }
            });
    Duration backoff = Duration.ofSeconds(3);
    Behavior<Request> drive =
        Behaviors.supervise(fragile)
            .onFailure(
                SupervisorStrategy.restartWithBackoff(backoff, backoff, 0)
                    .withLoggingEnabled(false));

    assertThatRun(READER.withDrive("d", drive))
        .repeats()
        .nanos("p.t")
        .isBetween(3_000_000_000L, 3_001_000_000L);
  }

  @Test
  void anAskInASceneTimesOutInVirtualTime() {
    try (Scene scene = new Scene()) {
      Probe<ActorRef<String>> silent = scene.probe("silent");
      Probe<String> out = scene.probe("out");
      scene.spawn(
          Behaviors.<String>setup(
              context -> {
                context.ask(
                    String.class,
                    silent.ref(),
                    Duration.ofSeconds(30),
                    replyTo -> replyTo,
                    (reply, error) -> "first");
                context.pipeToSelf(
                    AskPattern.<ActorRef<String>, String>ask(
                        silent.ref(),
                        replyTo -> replyTo,
                        Duration.ofSeconds(30),
                        context.getSystem().scheduler()),
                    (reply, error) -> "second");
                return onEach(out.ref()::tell);
              }),
          "client");
      scene.runUntilIdle();

      assertThat(out.unread()).containsExactly("first", "second");
      assertThat(scene.now()).isEqualTo(30_000_000_000L);
    }
  }

  @Test
  void anAskEndsAlthoughEitherSideHasStopped() {
    Behavior<Object> drive =
        Behaviors.setup(
            context -> {
              ActorRef<Object> child =
                  context.spawnAnonymous(
                      Behaviors.setup(
                          asker -> {
                            asker.ask(
                                Done.class,
                                context.getSelf(),
                                Duration.ofNanos(1),
                                replyTo -> replyTo,
                                (done, error) -> "late");
                            return Behaviors.stopped();
                          }));
              return onEach(
                  message -> {
                    if (message instanceof Request request) {
                      context.ask(
                          Done.class,
                          child,
                          Duration.ofSeconds(1),
                          replyTo -> replyTo,
                          (done, error) -> new Answered(request));
                    } else if (message instanceof Answered answered) {
                      answered.request().replyTo().tell(answered.request().done());
                    }
                  });
            });

    assertThatRun(READER.withDrive("d", drive)).repeats().nanos("p.t").isLessThan(1_000_000);
  }

  static Stream<Arguments> brokenDrives() {
    Consumer<Request> answers = request -> request.replyTo().tell(request.done());
    return Stream.of(
        Arguments.of(onEach(answers.andThen(answers)), "answered REQUEST twice"),
        Arguments.of(Behaviors.ignore(), "never answered REQUEST"),
        Arguments.of(Behaviors.empty(), "never answered REQUEST"),
        Arguments.of(
            Behaviors.withTimers(
                timers -> {
                  timers.startTimerWithFixedDelay("tick", Duration.ofSeconds(1));
                  return Behaviors.ignore();
                }),
            "did not answer REQUEST within 120 s of virtual time"),
        Arguments.of(
            onEach(
                request -> {
                  throw new IllegalStateException("boom");
                }),
            "threw java.lang.IllegalStateException: boom on REQUEST"),
        Arguments.of(
            Behaviors.setup(
                context -> {
                  throw new AssertionError("boom");
                }),
            "threw java.lang.AssertionError: boom on its start"),
        Arguments.of(
            Behaviors.receiveMessage(request -> Behaviors.stopped()), "stopped on REQUEST"),
        Arguments.of(
            UserActorTest.<Request>onEach(request -> request.replyTo().tell(new Done(7))),
            "answered request 7, which was never sent"));
  }

  @ParameterizedTest
  @MethodSource("brokenDrives")
  void aBrokenDriveEndsTheRunWithOneLine(Behavior<Request> drive, String problem) {
    assertThatThrownBy(() -> assertThatRun(READER.withDrive("d", drive)))
        .hasMessageMatching(
            "the actor of the drive d "
                + problem.replace(
                    "REQUEST", "request 1 \\(a read of pages \\d+ to \\d+ at \\d+\\.\\d{3} us\\)"));
  }

  @Test
  void anActorThatNeverLetsTimePassEndsTheRun() {
    Behavior<Request> spinning = Behaviors.setup(context -> onEach(context.getSelf()::tell));

    assertThatThrownBy(
            () ->
                assertThatRun(
                    READER.set("machine.tasks-per-instant=5000").withDrive("d", spinning)))
        .hasMessageContainingAll("the clock would never advance", "user-device-d");
  }

  @Test
  void aProbeAsTheStatisticsChoosesEachWindow() {
    try (Scene scene = new Scene()) {
      TestProbe<Message> probe = scene.testKit().createTestProbe();
      try (SteppedMachine machine = READER.withStatistics(probe).start()) {
        machine.runUntilPending(1);
        Miss first = probe.expectMessageClass(Miss.class);
        assertThat(first.fault().nanos()).isEqualTo(machine.now());
        assertThatThrownBy(() -> machine.runUntilPending(2))
            .hasMessageStartingWith("only 1 of 2 requests are pending");

        first.replyTo().tell(first.window(1));
        assertThat(machine.runUntilPending(1).counter("pswpin")).isOne();
        Miss second = probe.expectMessageClass(Miss.class);
        second.replyTo().tell(second.window(3));
        assertThatThrownBy(machine::finish)
            .hasMessageContaining(
                "answered "
                    + second
                    + " with 3 pages, but a window must be a power of two from 1 to 8");
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "devices.d.model=mine.Disk | set devices.d.actor = mine.Disk",
        "devices.d.actor=mine.Disk | drive mine.Disk is not on the class path",
        "devices.d.actor=java.lang.String | does not implement io.faultline.device.DriveActor",
        "devices.d.actor=slow | must be built-in or the name of a class",
        "devices.z={ model = zram, actor = a.B } | unknown key devices.z.actor",
        "interleaving=parallel | needs interleaving = fifo or shuffled"
      })
  void aDriveThatCannotBeUsedIsRefused(String setting, String cause) {
    assertThatThrownBy(() -> assertThatRun(READER.withDrive("d", constant()).set(setting)))
        .isInstanceOf(ConfigError.class)
        .hasMessageContaining(cause);
  }

  /**
   * The event hashes of a probe that reverses two reads, of a stalling drive, and of statistics.
   */
  private static List<String> hashes(ActorTestKit kit) {
    Scenario two =
        READER
            .set("order=names")
            .set("machine.page-cluster=0")
            .set("processes.p.tasks.t={ copies = 2, split = true, accesses = 1 }");
    TestProbe<Request> drive = kit.createTestProbe();
    try (SteppedMachine machine = two.withDrive("d", drive).start()) {
      machine.runUntilPending(2);
      List<Request> reads = drive.receiveSeveralMessages(2, Duration.ofMinutes(1));
      for (Request read : List.of(reads.get(1), reads.get(0))) {
        long due = machine.now() + 1_000_000;
        assertThat(machine.runFor(Duration.ofMillis(1)).now()).isEqualTo(due);
        read.replyTo().tell(read.done());
      }
      RunAssert reversed = machine.finish();
      machine.assertOrder("p.t-2/pte_offset_map_lock", "p.t-1/pte_offset_map_lock");
      return Stream.of(
              reversed,
              assertThatRun(READER.withDrive("d", usingAkka())),
              assertThatRun(READER.withStatistics(new Cluster())))
          .map(run -> run.keepsInvariants().eventHash().actual())
          .toList();
    }
  }

  /** Prints the hashes in a new JVM. */
  public static void main(String[] arguments) {
    try (Scene scene = new Scene()) {
      System.out.println(hashes(scene.testKit()));
    }
  }

  @Tag("integration")
  @Test
  void theEventsRepeatAHundredTimesAndInAJvmThatCompetesForTheCpus() throws Exception {
    Process other =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:ActiveProcessorCount=8",
                "-cp",
                System.getProperty("java.class.path"),
                UserActorTest.class.getName())
            .redirectErrorStream(true)
            .start();
    try (Scene scene = new Scene()) {
      List<String> first = hashes(scene.testKit());
      for (int repetition = 0; repetition < 100; repetition++) {
        assertThat(hashes(scene.testKit())).isEqualTo(first);
      }
      assertThat(other.getInputStream())
          .asString(StandardCharsets.UTF_8)
          .contains(first.toString());
    } finally {
      other.destroy();
    }
  }
}
