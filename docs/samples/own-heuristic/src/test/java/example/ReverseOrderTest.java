package example;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import io.faultline.device.DriveActor.Request;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ReverseOrderTest {
  private static final Scenario TWO_READERS =
      Scenario.text(
          """
          order = [a, b]
          devices.d.model = nvme
          swap.s { device = d, size = 4MiB }
          processes.a { vmas.v.pages = 1, tasks.t { vma = v, pattern = sequential } }
          processes.b { vmas.v.pages = 1, tasks.t { vma = v, pattern = sequential } }
          """);

  @Test
  void theSecondReadCompletesFirst() {
    ActorTestKit kit = ActorTestKit.create();
    TestProbe<Request> drive = kit.createTestProbe();
    try (SteppedMachine machine = TWO_READERS.withDrive("d", drive).start()) {
      machine.runUntilPending(2);
      Request first = drive.receiveMessage();
      Request second = drive.receiveMessage();

      second.replyTo().tell(second.done());
      machine.runFor(Duration.ofMillis(5));
      first.replyTo().tell(first.done());

      machine.finish().keepsInvariants().nanos("a.t").isGreaterThan(5_000_000);
      machine.assertOrder("b.t/pte_offset_map_lock", "a.t/pte_offset_map_lock");
    } finally {
      kit.shutdownTestKit();
    }
  }
}
