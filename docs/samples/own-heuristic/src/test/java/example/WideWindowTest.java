package example;

import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.testkit.RunAssert;
import io.faultline.testkit.Scenario;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class WideWindowTest {
  final Scenario scenario = Scenario.of("two-readers.conf");
  final Consumer<RunAssert> property = run -> run.windows("p.rnd").doesNotContainKeys(4, 8);

  @Test
  void someScheduleGivesTheRandomThreadAWideWindow() {
    assertThatThrownBy(() -> scenario.explore(2, property))
        .hasMessageContaining("windows of p.rnd");
  }

  @Test
  void thePrintedLineReplaysIt() {
    assertThatThrownBy(this::replay).hasMessageContaining("windows of p.rnd");
  }

  private void replay() {
    property.accept(assertThatRun(scenario.withSchedule("v2:p.rnd/read_swap_cache_async/3")));
  }

  @Test
  void noScheduleDoesIfEachThreadHasItsOwnState() {
    scenario.set("readahead.scope=task").explore(1, property);
  }
}
