package example;

import static io.faultline.testkit.RunAssert.assertThatRun;

import io.faultline.testkit.RunAssert;
import io.faultline.testkit.Scenario;
import org.junit.jupiter.api.Test;

class DoublingTest {
  @Test
  void theRandomTaskInheritsNoWindows() {
    Scenario mixed = Scenario.of("mixed").decidedBy(Doubling.class).set("readahead.scope=process");
    RunAssert run = assertThatRun(mixed).keepsInvariants().repeats();
    run.shareOfWindow("p1.seq", 8).isGreaterThan(0.9);
    run.hits("p1.seq", "p2.rnd").isZero();
  }
}
