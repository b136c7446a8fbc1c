import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import example.One;
import io.faultline.protocol.VirtualClock;
import io.faultline.testkit.Probe;
import io.faultline.testkit.RunAssert;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.Scene;

/** A program for the first 0.2.0, which added the test kit. Do not edit it. */
public final class Client {

  public static void main(String[] arguments) {
    Scenario scan =
        Scenario.text(
                """
                readahead = cluster
                devices.d.model = nvme
                swap.s { device = d, size = 4MiB }
                processes.p { vmas.v.pages = 32, tasks.t { vma = v, pattern = sequential } }
                """)
            .set("vm.page-cluster=3")
            .decidedBy(One.class)
            .checkedAlways();
    RunAssert run = assertThatRun(scan).keepsInvariants().killsNobody().repeats();
    run.counter("swap_ra").isZero();
    run.majorFaults("p.t").isEqualTo(32);
    run.nanos("p.t").isPositive();
    run.windows("p.t").containsOnlyKeys(1);
    run.shareOfWindow("p.t", 1).isEqualTo(1);
    run.hits("p.t", "p.t").isZero();
    run.eventHash().isNotEmpty();

    try (Scene scene = new Scene()) {
      Probe<String> probe = scene.probe("probe");
      VirtualClock clock = scene.clock();
      ActorRef<String> delay =
          scene.spawn(
              Behaviors.<String>receiveMessage(
                  message -> {
                    clock.tellAfter(7, probe.ref(), message);
                    return Behaviors.same();
                  }),
              "delay");
      scene.tell(delay, "hello");
      scene.advance(6);
      assertThat(probe.unread()).isEmpty();
      scene.runUntilIdle();
      assertThat(probe.next(String.class)).isEqualTo("hello");
      assertThat(probe.heardAt()).isEqualTo(7).isEqualTo(scene.now());
    }
  }
}
