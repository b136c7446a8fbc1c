package io.faultline.readahead;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.readahead.Clairvoyant;
import io.faultline.actors.readahead.FaultContext.Backing;
import io.faultline.actors.readahead.ReadaheadState;
import io.faultline.actors.workload.Lookahead;
import io.faultline.actors.workload.Program;
import io.faultline.actors.workload.Step;
import io.faultline.config.TaskLife;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClairvoyantTest {

  private final Map<Long, Integer> users = new TreeMap<>();

  /** F is the fault, u will be used, a dot will not, and c is cached. */
  @ParameterizedTest
  @CsvSource({
    "SOLID_STATE, .......F......., F",
    "SOLID_STATE, cccccccFccccccc, F",
    "SOLID_STATE, .......Fuuuuuuu, Fuuuuuuu",
    "SOLID_STATE, uuuuuuuF......u, uuuuuuuF",
    "SOLID_STATE, .....u.Fuu....., u.Fuu",
    "SOLID_STATE, .......F......u, F",
    "SOLID_STATE, .......Fccccccu, Fccccccu",
    "ROTATING,    .......F......u, F......u",
    "ZSWAP,       .....u.Fuu....., Fuu"
  })
  void theWindowIsTheRangeOfTheHighestWorth(Backing backing, String pages, String expected) {
    Clairvoyant heuristic = new Clairvoyant();
    heuristic.foresee(
        (fault, position, distance) -> {
          char page = pages.charAt((int) position + distance);
          return page == 'c' ? 0 : Clairvoyant.worth(backing, page == 'u');
        });
    ReadaheadState state = heuristic.newState();
    int window = heuristic.window(state, 7, 3);
    int first = 7 - heuristic.behind(state);
    assertThat(pages.substring(first, first + window)).isEqualTo(expected);
  }

  /** A negative step discards that page. */
  private Lookahead lookahead(IntStream steps) {
    PrimitiveIterator.OfInt next = steps.iterator();
    Step.Manner read = new Step.Manner(false, false, false, 1, true);
    int vma = -1; // Its virtual page numbers start at 0.
    Program.Cursor cursor =
        () -> {
          if (!next.hasNext()) {
            return Step.EXIT;
          }
          int page = next.nextInt();
          return page < 0
              ? new Step.Call(TaskLife.GiveBack.DONTNEED, vma, -page, -page + 1)
              : new Step.Access(vma, new int[] {page}, 0, 1, read, null);
        };
    return new Lookahead(cursor, 100, users);
  }

  @Test
  void aLookaheadHoldsTheNextDistinctPages() {
    Lookahead lookahead = lookahead(IntStream.of(1, 1, 2, 3, 4, 5, 6, 7));
    lookahead.slide(0, 2);
    assertThat(users).containsOnlyKeys(1L, 2L);
    lookahead.slide(5, 2);
    assertThat(users).containsOnlyKeys(5L, 6L);
    lookahead.abandon();
    assertThat(users).isEmpty();
  }

  @Test
  void aPageThatIsDiscardedBeforeItsUseIsNotNeeded() {
    lookahead(IntStream.of(1, -1, -2, 1, 2, 3)).slide(0, 10);
    assertThat(users).containsOnlyKeys(1L, 3L);
  }

  @Test
  void theLookaheadOfAnEndlessTaskIsBounded() {
    lookahead(IntStream.iterate(0, page -> page + 1)).slide(0, Long.MAX_VALUE);
    assertThat(users).hasSize(100);
  }
}
