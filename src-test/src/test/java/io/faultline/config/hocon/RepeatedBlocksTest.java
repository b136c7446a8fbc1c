package io.faultline.config.hocon;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two blocks of one name are one thing to HOCON, which somebody who copied one did not mean. */
class RepeatedBlocksTest {

  @Test
  void aCopyThatWasNotRenamedIsNamedWithBothLines() {
    assertThat(
            RepeatedBlocks.in(
                "mine.conf",
                """
                # p1 { } in a comment
                processes {
                  p1 { vmas { v { pages = 1 } }, tasks { s { vma = v } } }
                  p2 { vmas { v { pages = 1 } } }
                  "p1" = {
                    vmas { v { pages = 2 } }
                  }
                }
                """))
        .containsExactly(
            "mine.conf: processes.p1 is defined on line 3 and again on line 5, so the two are merged; if you meant two, give each its own name");
  }

  @Test
  void aNameMayStandInAPathOrBelowBracesAroundTheWhole() {
    assertThat(RepeatedBlocks.in("a", "{ swap.a { size = 1MiB }\n swap { a {\n} } }"))
        .singleElement()
        .asString()
        .contains("swap.a is defined on line 1 and again on line 2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "machine { cpus = 1 }\nmachine { memory = 1GiB }",
        "processes { a { } }\nprocesses { b { } }",
        "processes.a { }\nprocesses.a.group = t",
        "processes { a = ${x} { }, b = ${x} { } }",
        "curve { lines = [ { name { a { } } }, { name { a { } } } ] }",
        "a = \"processes { a { } }\"\nprocesses { a { } }",
        "a = \"\"\"\nprocesses { a { } }\n\"\"\"\nprocesses { a { } }",
        ""
      })
  void whatIsNoSecondDescriptionIsNotNamed(String text) {
    assertThat(RepeatedBlocks.in("a", text)).isEmpty();
  }
}
