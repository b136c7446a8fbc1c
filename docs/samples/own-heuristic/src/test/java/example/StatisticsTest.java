package example;

import static io.faultline.testkit.TestStatistics.hit;
import static io.faultline.testkit.TestStatistics.miss;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import io.faultline.actors.readahead.ReadaheadState;
import io.faultline.actors.readahead.StatisticsActor.Window;
import io.faultline.testkit.TestStatistics;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class StatisticsTest {
  static final ActorTestKit KIT = ActorTestKit.create();
  static final int SCAN = 0;
  static final int LOOKUP = 1;

  @Test
  void aLookupSpendsTheHitOfAScan() {
    var statistics = KIT.spawn(TestStatistics.create(ReadaheadState.cold()));
    var windows = KIT.createTestProbe(Window.class);

    statistics.tell(hit(SCAN, 101));
    statistics.tell(miss(LOOKUP, 4711, windows.ref()));
    statistics.tell(miss(SCAN, 102, windows.ref()));

    assertThat(windows.receiveSeveralMessages(2)).map(Window::pages).containsExactly(4, 2);
  }

  @AfterAll
  static void shutDown() {
    KIT.shutdownTestKit();
  }
}
