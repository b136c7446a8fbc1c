package io.faultline.app;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ExcerptTest {

  private static final String OUTPUT =
      """
      Wrote /tmp/a/b.csv.
      window  calls
           1     10

      window  time
           1  1.20 s
           2  900 ms
           4  700 ms
      Done.
      """;

  @Test
  void linesFollowOneAnotherUnlessAnOmissionIsMarked() {
    assertThat(mismatches("window  time\n     1  1.20 s\n...\nDone.\n")).isEmpty();
    assertThat(mismatches("window  time\nDone.\n")).contains("'...' is missing before: Done.");
    assertThat(mismatches("Done.\n...\nwindow  time\n")).contains("not printed");
  }

  @Test
  void dotsInsideALineMatchAnyText() {
    assertThat(mismatches("Wrote .../b.csv.\n")).isEmpty();
    assertThat(mismatches("Wrote .../c.csv.\n")).contains("not printed");
  }

  @Test
  void numbersAreComparedUnlessTheyVary() {
    assertThat(mismatches("     2  901 ms\n")).contains("not printed");
    assertThat(new Excerpt("2 901 ms\n", true).mismatches(OUTPUT)).isEmpty();
    assertThat(new Excerpt("2 901 pages\n", true).mismatches(OUTPUT)).isNotEmpty();
  }

  @Test
  void refreshingTakesTheNewNumbersAndKeepsALineThatIsNoLongerPrinted() {
    Excerpt stale = new Excerpt("window time\n 1 800 ms\n 2 700 ms\nDone.\nBye.\n", false);

    Excerpt fresh = stale.refreshed(OUTPUT);

    assertThat(fresh.text())
        .isEqualTo("window  time\n     1  1.20 s\n     2  900 ms\n...\nDone.\nBye.\n");
    assertThat(fresh.mismatches(OUTPUT)).containsExactly("not printed: Bye.");
  }

  @Test
  void verdictsAndGradesAreComparedAndRefreshed() {
    String output = "A wins (firm).\nzram  <0.001  faster  firm\ndisk  +9 %  REGRESSION\n";
    String stale = "A wins (tentative).\nzram  0.2  too small  tentative\ndisk  0 %  unchanged??\n";

    assertThat(new Excerpt(stale, true).mismatches(output)).hasSize(3);
    assertThat(new Excerpt(stale, false).refreshed(output).text()).isEqualTo(output);
  }

  @Test
  void aReversedSentenceIsNotRefreshed() {
    Excerpt stale = new Excerpt("A is faster, by 2 %.\n", false);

    assertThat(stale.refreshed("A is slower, by 2 %.\n")).isEqualTo(stale);
  }

  private static String mismatches(String shown) {
    return String.join("\n", new Excerpt(shown, false).mismatches(OUTPUT));
  }
}
