package example;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.javadsl.Behaviors;
import io.faultline.device.DriveActor;
import io.faultline.protocol.observation.DriveEvent;
import io.faultline.protocol.observation.SwapPage;
import io.faultline.protocol.observation.VmaEvent;
import io.faultline.protocol.observation.ZswapEvent;
import io.faultline.testkit.PageState;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;
import org.junit.jupiter.api.Test;

class FailedWriteTest {

  @Test
  void aFailedWriteLosesNoPage() {
    DriveActor drive =
        clock ->
            Behaviors.<DriveActor.Request>receiveMessage(
                request -> {
                  clock.tellAfter(
                      10_000,
                      request.replyTo(),
                      request.id() == 1 ? request.failed() : request.done());
                  return Behaviors.same();
                });
    try (SteppedMachine machine = Scenario.of("journey.conf").withDrive("d", drive).start()) {
      SwapPage page = machine.runUntil(DriveEvent.WriteFailed.class).pages().get(0);
      assertThat(machine.page(page.vma(), page.index())).isEqualTo(PageState.SWAP_CACHE);

      // The page is dirty again, so reclaim has to store it a second time.
      machine.runUntil(ZswapEvent.Stored.class, stored -> stored.pages().contains(page));
      machine.runUntil(VmaEvent.Served.class, fault -> fault.concerns(page.vma(), page.index()));

      // One invariant is that each page comes back with the content that was last written.
      machine.finish().keepsInvariants().killsNobody();
    }
  }
}
