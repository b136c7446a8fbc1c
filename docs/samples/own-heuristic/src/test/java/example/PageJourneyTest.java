package example;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import io.faultline.protocol.observation.DriveEvent;
import io.faultline.protocol.observation.SwapPage;
import io.faultline.protocol.observation.VmaEvent;
import io.faultline.protocol.observation.ZswapEvent;
import io.faultline.testkit.PageState;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;
import org.junit.jupiter.api.Test;

class PageJourneyTest {

  @Test
  void aPageGoesFromZswapToTheDriveAndBack() {
    ActorTestKit kit = ActorTestKit.create();
    TestProbe<ZswapEvent.WrittenBack> zswap = kit.createTestProbe();
    TestProbe<DriveEvent.ReadCompleted> drive = kit.createTestProbe();
    try (SteppedMachine machine = Scenario.of("journey.conf").start()) {
      machine.watch(ZswapEvent.WrittenBack.class, zswap.ref());
      machine.watch(DriveEvent.ReadCompleted.class, drive.ref());

      SwapPage page = machine.runUntil(ZswapEvent.Stored.class).pages().get(0);
      assertThat(machine.page(page.vma(), page.index())).isEqualTo(PageState.ZSWAP);

      machine.runUntil(DriveEvent.WriteCompleted.class, done -> done.pages().contains(page));
      assertThat(zswap.receiveMessage().page()).isEqualTo(page);

      machine.runUntil(VmaEvent.Served.class, fault -> fault.concerns(page.vma(), page.index()));
      assertThat(drive.receiveMessage().pages()).contains(page);
      assertThat(machine.page(page.vma(), page.index())).isEqualTo(PageState.MAPPED);
    } finally {
      kit.shutdownTestKit();
    }
  }
}
