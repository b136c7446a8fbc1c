package example;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.faultline.protocol.VirtualClock;
import io.faultline.testkit.Probe;
import io.faultline.testkit.Scene;
import org.junit.jupiter.api.Test;

/** Tests a custom actor in virtual time. */
class SlowDiskTest {

  record Read(int page, ActorRef<Integer> replyTo) {}

  /** A disk that serves one read at a time and takes 8 ms per read. */
  static Behavior<Read> disk(VirtualClock clock, long busyUntil) {
    return Behaviors.receiveMessage(
        read -> {
          long done = Math.max(busyUntil, clock.now()) + 8_000_000;
          clock.tellAfter(done - clock.now(), read.replyTo(), read.page());
          return disk(clock, done);
        });
  }

  @Test
  void theSecondReadWaitsForTheFirst() {
    try (Scene scene = new Scene()) {
      Probe<Integer> reader = scene.probe("reader");
      ActorRef<Read> disk = scene.spawn(disk(scene.clock(), 0), "disk");
      scene.tell(disk, new Read(1, reader.ref()));
      scene.tell(disk, new Read(2, reader.ref()));
      scene.runUntilIdle();

      assertThat(reader.unread()).containsExactly(1, 2);
      assertThat(scene.now()).isEqualTo(16_000_000);
    }
  }
}
