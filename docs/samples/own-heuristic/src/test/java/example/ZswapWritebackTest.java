package example;

import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.testkit.Outcome;
import io.faultline.testkit.Scenario;
import org.junit.jupiter.api.Test;

class ZswapWritebackTest {
  private static final Scenario WRITEBACK = Scenario.of("writeback.conf");

  @Test
  void withoutTheRecheckOldDataReplacesANewerPage() {
    Scenario broken = WRITEBACK.set("patches.zswap-skip-recheck=true");
    Outcome corruption = broken.explore(2).failure().orElseThrow();
    assertThat(corruption.failure().orElseThrow()).contains("with other content");
    assertThatRun(WRITEBACK.withSchedule(corruption.schedule())).keepsInvariants();
  }

  @Test
  void withTheRecheckNoScheduleFails() {
    WRITEBACK.explore(2).assertNoFailure();
  }
}
