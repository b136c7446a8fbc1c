package io.faultline.study.search;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The source of a JUnit test that reproduces a finding with the test kit. The user's text appears
 * only in string literals, because the compiler reads Unicode escapes even in comments.
 */
record ScenarioSource(Contenders sides, Criterion criterion, Finding finding) {

  private static final String CLASS =
      """
      import static io.faultline.testkit.RunAssert.assertThatRun;
      import static org.assertj.core.api.Assertions.%s;

      import io.faultline.testkit.Scenario;
      import org.junit.jupiter.api.Test;

      /**
       * Reproduces a %s that faultline search found. It passes while the patched side has the
       * problem. After a fix, invert the last assertion to keep it as a regression test.
       *
       * <p>A class that a setting names must be on the test's class path.
       */
      class %s {

        private static final String WORKLOAD =
            \"""
      %s      \""";

        private static Scenario workload(long seed) {
          return Scenario.text(WORKLOAD).set("seed=" + seed)%s;
        }

        private static Scenario base(long seed) {
          return workload(seed)%s;
        }

        private static Scenario patched(long seed) {
          return workload(seed)%s;
        }

        @Test
      %s}
      """;

  private static final String LOSS =
      """
      void thePatchedSideLoses() {
        double base = 0;
        double patched = 0;
        for (long seed = %1$s; seed <= %2$s; seed++) {
          base += assertThatRun(base(seed)).keepsInvariants().killsNobody().value(%3$s);
          patched += assertThatRun(patched(seed)).keepsInvariants().killsNobody().value(%3$s);
        }
        // The threshold is half of the loss that the search measured.
        assertThat(patched).%4$s(%5$s * base);
      }
      """;

  private static final String KILL =
      """
      void onlyThePatchedSideKillsAProcess() {
        assertThatRun(base(%1$s)).keepsInvariants().killsNobody();
        assertThat(assertThatRun(patched(%1$s)).value("kills")).isPositive();
      }
      """;

  private static final String FAILURE =
      """
      void onlyThePatchedSideFails() {
        assertThatRun(base(%1$s)).keepsInvariants().killsNobody();
        assertThatThrownBy(() -> assertThatRun(patched(%1$s)).keepsInvariants())
            .hasStackTraceContaining(%2$s);
      }
      """;

  String text() {
    Harm harm = finding.harm();
    return CLASS.formatted(
        harm == Harm.FAILURE ? "assertThatThrownBy" : "assertThat",
        harm.word(),
        harm.testClass(),
        finding.shrunk().workload().text().indent(6).replaceAll("(?m)^ +$", ""),
        settings(Stream.concat(spreads(), sides.common().stream()).toList()),
        settings(Contenders.assignments(sides.base())),
        settings(Contenders.assignments(sides.patched())),
        method(harm, finding.shrunk()).indent(2));
  }

  /** The variation that the drives had in the search, because those of a test are constant. */
  private Stream<String> spreads() {
    return sides.experiments(finding.shrunk().workload()).get(0).devices().stream()
        .filter(device -> device.spread().multiple() == 1)
        .map(device -> "devices." + device.name() + ".spread=1");
  }

  private String method(Harm harm, Duel duel) {
    if (harm == Harm.LOSS) {
      double base = Arrays.stream(Duel.values(duel.base())).sum();
      double patched = Arrays.stream(Duel.values(duel.patched())).sum();
      double halfway = base == 0 ? 1 : (1 + patched / base) / 2;
      return LOSS.formatted(
          duel.firstSeed(),
          duel.firstSeed() + duel.seeds() - 1,
          literal(criterion.metric()),
          criterion.higherIsBetter() ? "isLessThan" : "isGreaterThan",
          BigDecimal.valueOf(halfway).round(new MathContext(4)).doubleValue());
    }
    int seed = duel.firstSeed() + duel.incidents(harm).get(0);
    return harm == Harm.KILL
        ? KILL.formatted(seed)
        : FAILURE.formatted(
            seed, literal(Objects.requireNonNull(duel.firstIncident(harm).cause())));
  }

  private static String settings(List<String> assignments) {
    return assignments.stream()
        .map(assignment -> "\n        .set(" + literal(assignment) + ")")
        .collect(Collectors.joining());
  }

  /** A Java string literal in ASCII, so that the compiler's encoding does not matter. */
  private static String literal(String text) {
    StringBuilder literal = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"' || c == '\\') {
        literal.append('\\').append(c);
      } else if (c < ' ') {
        literal.append(String.format(Locale.ROOT, "\\%03o", (int) c));
      } else if (c > '~') {
        literal.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
      } else {
        literal.append(c);
      }
    }
    return literal.append('"').toString();
  }
}
