package io.faultline.admin.advise;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.admin.advise.Verdict.Alternative;
import io.faultline.admin.advise.Verdict.Change;
import io.faultline.admin.advise.Verdict.Shift;
import io.faultline.app.Typed;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Presets;
import io.faultline.study.runs.Runner;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The advice for a scenario begins with the answer to its question. */
class DirectAnswerTest {

  private static final Verdict OTHER_CHANGE = ReplyTest.verdict(null, null, null);

  private static Trials reader(String... settings) {
    ExperimentReader reader =
        ExperimentReader.of("shared-counter")
            .set("processes.p2.copies=0")
            .set("processes.p1.vmas.v.pages=256")
            .set("processes.p1.tasks.seq.think=0us");
    for (String setting : settings) {
      reader = reader.set(setting);
    }
    return new Trials(reader, new Runner(), Goal.FASTEST, Host.UNKNOWN);
  }

  static List<String> scenarios() {
    return Presets.QUESTIONS;
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("scenarios")
  void aRuleAnswersTheQuestionOfEachScenario(String scenario) throws InterruptedException {
    String question = Presets.description(scenario);
    DirectAnswer answer = DirectAnswer.to(question, OTHER_CHANGE, reader());
    assertThat(answer.sentences().isEmpty()).isEqualTo(question.matches("(What|How far) .*"));
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          vm.page-cluster=0 | vm.page-cluster=3 | No. vm.page-cluster=0 is slower here.
          vm.page-cluster=3 | vm.page-cluster=0 | vm.page-cluster=3 helps here, but it is not part
          vm.page-cluster=0 | vm.page-cluster=0 | This machine already has vm.page-cluster=0.
          vm.swappiness=100 | vm.swappiness=60  | No. vm.swappiness=100 makes no
          vm.swappiness=180 | vm.swappiness=60  | Yes. vm.swappiness=180 is part of the
          """)
  void aSettingIsMeasuredAgainstTheCurrentOne(String asked, String current, String answer)
      throws InterruptedException {
    String question = "Should I set " + asked + " here?";
    assertThat(DirectAnswer.to(question, OTHER_CHANGE, reader(current)).sentences().get(0))
        .startsWith(answer);
  }

  @ParameterizedTest
  @CsvSource({"0.3, Use zswap.", "0.02, Either will do."})
  void oneKindOfCompressedSwapWinsOnlyBeyondTheModelError(double slower, String answer)
      throws InterruptedException {
    Shift shift = new Shift(slower, slower - 0.01, slower + 0.01);
    Alternative zram =
        new Alternative(compression("zram"), List.of(), shift, List.of(), List.of(), List.of());
    Verdict verdict = ReplyTest.verdict(compression("zswap"), null, zram, null);
    assertThat(DirectAnswer.to("Should I use zram or zswap?", verdict, reader()).sentences())
        .startsWith(answer)
        .last()
        .asString()
        .contains("is zram with lz4. It takes");
  }

  private static List<Change> compression(String kind) {
    return List.of(new Change(MachineKnob.COMPRESSION.word(), "none", kind + " with lz4"));
  }

  @ParameterizedTest
  @CsvSource({"512KiB, Yes.", "8MiB, No."})
  void whetherMemoryIsSwappedOutFollowsFromTheRuns(String limit, String answer)
      throws InterruptedException {
    Trials trials = reader("groups.t.memory-max=" + limit, "push-out=false");
    assertThat(DirectAnswer.to("Does it swap out?", OTHER_CHANGE, trials).sentences().get(0))
        .startsWith(answer);
  }

  @Test
  void zeroFilledPagesAreSwappedOutToo() throws InterruptedException {
    Trials trials =
        reader(
            "kernel=6.12",
            "groups.t.memory-max=512KiB",
            "push-out=false",
            "processes.p1.vmas.v.zero-filled=1");
    assertThat(DirectAnswer.to("Does it swap out?", OTHER_CHANGE, trials).sentences().get(0))
        .startsWith("Yes.");
  }

  @Test
  void theCauseOfAKillIsNamed() throws InterruptedException {
    ExperimentReader pod = ExperimentReader.of("pod-with-swap");
    Goal goal = GoalChoice.of(null, null, null).goal("pod-with-swap", pod.read());
    Trials trials = new Trials(pod, new Runner(), goal, Host.UNKNOWN);
    assertThat(DirectAnswer.to("Why is my pod killed?", OTHER_CHANGE, trials).sentences())
        .satisfiesExactly(
            first -> assertThat(first).startsWith("The kubelet currently gives web no swap"),
            second -> assertThat(second).startsWith("The OOM killer ran because"));
  }

  @Tag("integration")
  @Test
  void theAnswerComesBeforeTheRecommendationUnlessTheGoalIsAnother() {
    String small = "--set=processes.game.vmas.heap.pages=99";
    String few = "--set=processes.game.tasks.play.accesses=99";
    assertThat(Typed.typed("advise", "zram-page-cluster", small, few).out())
        .startsWith("Should I set vm.page-cluster=0 for zram?\nNo. vm.page-cluster=0 makes no");
    assertThat(Typed.typed("advise", "zram-page-cluster", small, few, "--goal=responsive").out())
        .startsWith("Recommendation: ");
  }
}
