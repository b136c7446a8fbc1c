package io.faultline.app;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CoresOptionTest {

  private static final String TWO = "src/test/resources/baseline/inputs/two.conf";
  private static final String COMPARE = "compare " + TWO + " --vary vm.page-cluster=0,3 --seeds 3";

  private static Typed withCores(String command, int cores) {
    return typed((command + " --cores " + cores).split(" ", -1));
  }

  @Test
  void theNumberOfCoresChangesNoResult() {
    Typed one = withCores(COMPARE, 1);

    assertThat(one.exitCode()).isZero();
    assertThat(one.out()).isEqualTo(withCores(COMPARE, 3).out());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        COMPARE,
        "run " + TWO,
        "curve " + TWO + " --x vm.page-cluster=0,3",
        "advise " + TWO,
        "search",
        "reproduce dickins-2012",
        "calibrate dickins-2012",
        "validate ."
      })
  void everyCommandWithSeveralRunsChecksTheNumber(String command) {
    assertThat(withCores(command, 0))
        .isEqualTo(new Typed(2, "", "faultline: --cores must be at least 1, not 0\n"));
  }
}
