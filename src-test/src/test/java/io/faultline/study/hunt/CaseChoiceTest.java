package io.faultline.study.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.study.bisect.Bisection;
import io.faultline.study.runs.Budget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CaseChoiceTest {
  private final List<String> work = new ArrayList<>();

  /**
   * Each letter is a step of shrinking. Its large loss remains (y), is gone (n), is unknown (u) or
   * shows with only the first seed (f). With x, the bisection does not confirm the small loss. With
   * b, the budget is spent.
   */
  private final class Scripted implements CaseChoice.Candidate<Integer> {
    private final String name;
    private final String steps;

    Scripted(String name, String steps) {
      this.name = name;
      this.steps = steps;
    }

    @Override
    public Integer original() {
      return 0;
    }

    @Override
    public List<Integer> shrinkingSteps() {
      work.add("shrink " + name);
      return IntStream.range(0, steps.length()).boxed().toList();
    }

    @Override
    public boolean seemsToRemain(Integer step) {
      work.add("enlarge " + name + step);
      return steps.charAt(step) == 'y' || steps.charAt(step) == 'f';
    }

    @Override
    public Optional<Regression> confirmed(Integer step) {
      return switch (steps.charAt(step)) {
        case 'x' -> Optional.empty();
        case 'b' -> throw new Budget.Spent();
        case 'y' -> Optional.of(regression(name + step, 2));
        case 'u' -> Optional.of(regression(name + step, Double.NaN));
        default -> Optional.of(regression(name + step, 1));
      };
    }
  }

  static Regression regression(String cause, double largeRatio) {
    return new Regression(
        new Lead("6.18", cause, LossKind.TIME, 1),
        cause,
        "",
        "",
        "6.17",
        "6.18",
        "slowest",
        new Regression.Means(1e9, 3e9),
        new Bisection.Difference(2, 1, 3, 0.001, false),
        new Regression.Means(1e9, largeRatio * 1e9),
        List.of(),
        Double.isNaN(largeRatio) ? "a process was killed" : null,
        null);
  }

  private String chosen(String scripts) throws InterruptedException {
    List<Scripted> candidates = new ArrayList<>();
    for (String steps : scripts.split(" ", -1)) {
      candidates.add(new Scripted(Character.toString('a' + candidates.size()), steps));
    }
    return CaseChoice.among(candidates).map(Regression::heading).orElse("none");
  }

  @ParameterizedTest
  @CsvSource({"nn yy, b1", "yu yy, b1", "nn nn nn yy, d1", "nx ny, b1", "nx nx yy, c1"})
  void aLaterCaseWhoseLossRemainsIsPreferred(String scripts, String expected)
      throws InterruptedException {
    assertThat(chosen(scripts)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"yyynnnn, a2", "yn, a0", "yyu nn, a1", "nn yyn, b1", "yffn, a0"})
  void theStepsThatEndedTheLossAreUndone(String scripts, String expected)
      throws InterruptedException {
    assertThat(chosen(scripts)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"nnn nn, a2", "ffn, a2", "nn fu, b1", "nx nx, none"})
  void ifNoLossRemainsAFullyShrunkCaseIsKept(String scripts, String expected)
      throws InterruptedException {
    assertThat(chosen(scripts)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"nn yb yy, a1", "yb yy, none"})
  void aSpentBudgetKeepsWhatWasConfirmed(String scripts, String expected)
      throws InterruptedException {
    assertThat(chosen(scripts)).isEqualTo(expected);
  }

  @Test
  void aLossThatRemainsAtOnceCostsNoFurtherRuns() throws InterruptedException {
    assertThat(chosen("yyy yy")).isEqualTo("a2");
    assertThat(work).containsExactly("shrink a");
  }
}
