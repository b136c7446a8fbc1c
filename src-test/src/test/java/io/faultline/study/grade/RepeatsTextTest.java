package io.faultline.study.grade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.faultline.study.grade.Grade.Claim;
import io.faultline.study.grade.Grade.Subject;
import io.faultline.study.grade.Repeats.Machine;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RepeatsTextTest {

  private static final Machine GUEST = new Machine("guest", 8, 4, -0.5, true);
  private static final Repeats HOLDS =
      Repeats.on("a=1", -0.375, List.of(GUEST, new Machine("arm64", 32, 4, -0.125, true)));
  private static final Repeats REVERSES =
      Repeats.on("a=2", -0.375, List.of(GUEST, new Machine("arm64", 32, 4, 0.1, false)));

  @Test
  void oneChangeGetsItsRangeAndSeveralTheirLargestMove() {
    assertThat(RepeatsText.of(List.of(HOLDS))).contains("the change is -50.0 % to -12.5 %.");
    assertThat(RepeatsText.of(List.of(HOLDS, HOLDS))).contains("move by up to 25 points.");
  }

  @Test
  void differentOutcomesNameTheirVariants() {
    assertThat(RepeatsText.of(List.of(REVERSES, HOLDS)))
        .startsWith("The direction for a=1 holds")
        .contains(
            "for a=2 does not hold on every machine: a repeat with 32 arm64 CPUs gives +10.0 %.");
  }

  @Test
  void onlyAnAnswerQuotesTheRecord() {
    assertThat(RepeatsText.of(List.of(REVERSES)))
        .containsPattern(
            "direction in \\d+ of \\d+ cases where it held in such repeats, but also in \\d+ of \\d+ where it did not");
    assertThat(RepeatsText.of(List.of(Repeats.unknown("a=1", 1, "why"))))
        .doesNotContain("confirmed");
  }

  @Test
  void theNeedsOfOtherVerdictsStay() {
    assertThat(
            GradeText.line(List.of(grade(Unrecorded.CPUS).with(HOLDS), grade(Unrecorded.RELEASE))))
        .contains(Unrecorded.RELEASE.need(), "holds");
  }

  @Test
  void onlyAGradeWithRepeatsHasTheirKey() throws IOException {
    ObjectMapper mapper = new ObjectMapper();
    Grade grade = grade(Unrecorded.CPUS).with(REVERSES);

    assertThat(mapper.writeValueAsString(grade(Unrecorded.CPUS))).doesNotContain("repeats");
    assertThat(mapper.readValue(mapper.writeValueAsString(grade), Grade.class)).isEqualTo(grade);
  }

  private static Grade grade(Unrecorded reason) {
    return Grading.of(Subject.TIME, Claim.CHANGED, Shift.UNKNOWN, Set.of(reason));
  }
}
