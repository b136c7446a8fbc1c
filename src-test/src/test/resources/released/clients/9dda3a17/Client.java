import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.javadsl.Behaviors;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.faultline.actors.readahead.StatisticsActor;
import io.faultline.device.DriveActor;
import io.faultline.lab.Lab;
import io.faultline.lab.Run;
import io.faultline.protocol.observation.DriveEvent;
import io.faultline.protocol.observation.Observation;
import io.faultline.protocol.observation.ProcessEvent;
import io.faultline.protocol.observation.ReadaheadEvent;
import io.faultline.protocol.observation.SwapCacheEvent;
import io.faultline.protocol.observation.SwapPage;
import io.faultline.protocol.observation.VmaEvent;
import io.faultline.protocol.observation.ZswapEvent;
import io.faultline.testkit.RunAssert;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;

/** A program for 0.4.0, which added observations, I/O errors and missing values. Do not edit it. */
public final class Client {

  /** The argument is an experiment whose task p.t reads the first pages of p.v from swap. */
  public static void main(String[] arguments) throws Exception {
    Scenario scan = Scenario.of(arguments[0]);
    observations(scan);
    errors(scan);
    missingValues(scan);

    Run run = new Lab(1).open(arguments[0]).set("vm.page-cluster=0").run();
    assertThat(run.metrics()).allSatisfy(metric -> assertThat(run.value(metric)).isNotNaN());
    assertThat(new ObjectMapper().readTree(run.json()).at("/ledger/crossTalk").isNull()).isTrue();
    Run bottlenecks = new Lab(1).open(arguments[0]).seeds(2).bottlenecks();
    assertThat(bottlenecks.value("slowest")).isPositive();
  }

  static void observations(Scenario scan) throws Exception {
    TestInbox<Observation> drive = TestInbox.create();
    TestInbox<ProcessEvent.TaskEnded> ends = TestInbox.create();
    try (SteppedMachine machine = scan.start()) {
      machine.watch("device-d", drive.getRef()).watch(ProcessEvent.TaskEnded.class, ends.getRef());
      assertThat(machine.runUntil(VmaEvent.Fault.class).concerns("p.v", 0)).isTrue();
      assertThat(machine.runUntil(SwapCacheEvent.Lookup.class).cached()).isFalse();
      ReadaheadEvent.WindowChosen chosen =
          machine.runUntil(ReadaheadEvent.WindowChosen.class, each -> each.window() > 1);
      assertThat(chosen.task()).isEqualTo("p.t");
      assertThat(chosen.after().orElseThrow().window()).isEqualTo(chosen.window());
      assertThat(chosen.pages()).extracting(SwapPage::vma).containsExactly("p.v");
      machine.finish();
    }
    assertThat(drive.getAllReceived())
        .hasAtLeastOneElementOfType(DriveEvent.Read.class)
        .hasAtLeastOneElementOfType(DriveEvent.ReadCompleted.class);
    assertThat(ends.receiveMessage().task()).isEqualTo("p.t");

    try (SteppedMachine machine =
        scan.set("zswap.enabled=true").set("machine.compression-ratio=3").start()) {
      ZswapEvent.Loaded loaded = machine.runUntil(ZswapEvent.Loaded.class);
      assertThat(loaded.actor()).isEqualTo("zswap");
      ObjectMapper mapper = new ObjectMapper();
      assertThat(mapper.readValue(mapper.writeValueAsString(loaded), ZswapEvent.Loaded.class))
          .isEqualTo(loaded);
    }
  }

  static void errors(Scenario scan) {
    DriveActor broken =
        clock ->
            Behaviors.<DriveActor.Request>receiveMessage(
                request -> {
                  clock.tellAfter(1000, request.replyTo(), request.failed());
                  return Behaviors.same();
                });
    try (SteppedMachine machine = scan.withDrive("d", broken).start()) {
      assertThat(machine.runUntil(DriveEvent.ReadFailed.class).pages()).isNotEmpty();
      assertThat(machine.runUntil(ProcessEvent.Killed.class).signal()).isEqualTo("SIGBUS");
    }
  }

  static void missingValues(Scenario scan) {
    assertThat(assertThatRun(scan.set("vm.page-cluster=0")).value("ledger.crossTalk")).isNaN();
    StatisticsActor statistics =
        (clock, state) ->
            Behaviors.<StatisticsActor.Message>receiveMessage(
                message -> {
                  if (message instanceof StatisticsActor.Miss miss) {
                    miss.replyTo().tell(miss.window(4));
                  }
                  return Behaviors.same();
                });
    RunAssert hidden = assertThatRun(scan.withStatistics(statistics));
    assertThatIllegalStateException().isThrownBy(() -> hidden.value("ledger.crossTalk"));
  }
}
