package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.sweep.Dispatch.Given;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which points are given out. */
class DispatchTest {

  private static final int WORKERS = 64;

  private static BitSet done(int... points) {
    BitSet done = new BitSet();
    for (int point : points) {
      done.set(point);
    }
    return done;
  }

  /** What a worker gets that asks alone. */
  private static List<Integer> give(Dispatch dispatch, String worker) {
    return dispatch.give(worker, 1, 1, 2).map(Given::points).orElse(List.of());
  }

  private static int together(Dispatch dispatch, int queue) {
    return dispatch.give("w", 1, queue, WORKERS).orElseThrow().points().size();
  }

  private static Dispatch afterPointsOf(long millis, int points) {
    Dispatch dispatch = new Dispatch(RunOrder.ascending(points), done());
    dispatch.took(TimeUnit.MILLISECONDS.toNanos(millis));
    return dispatch;
  }

  @Test
  void whatIsDoneIsNotGivenOut() {
    Dispatch dispatch = new Dispatch(RunOrder.ascending(5), done(0, 2, 3));

    assertThat(give(dispatch, "a")).containsExactly(1);
    assertThat(give(dispatch, "b")).containsExactly(4);
    assertThat(give(dispatch, "c")).isEmpty();
  }

  @Test
  void whoeverQueuesForQuickPointsIsGivenSeveralAndWhoeverDoesNotOne() {
    Dispatch dispatch = afterPointsOf(0, 1_000_000);

    assertThat(together(dispatch, 64)).isEqualTo(16);
    assertThat(together(dispatch, 7)).isEqualTo(1);
  }

  @Test
  void slowPointsAreGivenOneAtATimeHoweverLongTheQueue() {
    assertThat(together(afterPointsOf(50, 1_000_000), 64)).isEqualTo(10);
    assertThat(together(afterPointsOf(500, 1_000_000), 64)).isEqualTo(1);
    assertThat(together(new Dispatch(RunOrder.ascending(1_000_000), done()), 64))
        .as("unknown length")
        .isEqualTo(1);
  }

  @Test
  void towardsTheEndNobodyGetsMoreThanItsShare() {
    Dispatch dispatch = afterPointsOf(0, 1000);
    List<Integer> sizes = new ArrayList<>();
    for (int given = 0; given < 1000; given += sizes.get(sizes.size() - 1)) {
      sizes.add(together(dispatch, 64));
    }

    assertThat(sizes.get(0)).isEqualTo(1000 / (2 * WORKERS));
    assertThat(sizes.subList(sizes.size() - 2 * WORKERS, sizes.size())).containsOnly(1);
  }

  @Test
  void aPointThatHasToBeRepeatedIsGivenAloneAndCountsItsAttempts() {
    Dispatch dispatch = afterPointsOf(0, 1_000_000);
    List<Integer> lost = dispatch.give("a", 1, 64, WORKERS).orElseThrow().points();

    assertThat(dispatch.takeBack("a")).isEqualTo(lost);
    lost.forEach(point -> dispatch.repeat(point, true));

    assertThat(dispatch.give("b", 5, 64, WORKERS)).hasValue(new Given(5, 2, List.of(0)));
    assertThat(dispatch.give("c", 6, 64, WORKERS)).hasValue(new Given(6, 2, List.of(1)));
    assertThat(dispatch.running()).isEqualTo(2);
  }

  @Test
  void whatAWorkerLeavesToOthersIsGivenToThemAndCountsAsNoAttempt() {
    Dispatch dispatch = afterPointsOf(0, 1_000_000);
    dispatch.give("a", 1, 12, WORKERS);

    dispatch.takeBack("a", List.of(1, 2));

    assertThat(dispatch.given("a")).hasValue(new Given(1, 1, List.of(0)));
    assertThat(dispatch.give("b", 1, 12, WORKERS)).hasValue(new Given(1, 1, List.of(1)));
  }

  @Test
  void aPointThatIsDoneMeanwhileIsNotRepeated() {
    Dispatch dispatch = new Dispatch(RunOrder.ascending(1), done());
    give(dispatch, "a");
    dispatch.takeBack("a").forEach(point -> dispatch.repeat(point, true));

    dispatch.done(0);

    assertThat(give(dispatch, "b")).isEmpty();
    assertThat(dispatch.running()).isZero();
  }

  @Test
  void aGrownSweepBeginsWithTheFirstSeedsOfItsNewCell() {
    Dispatch dispatch = new Dispatch(new RunOrder(List.of(2), 3, 1), done(0, 1));

    assertThat(IntStream.range(0, 5).mapToObj(i -> give(dispatch, "w")).flatMap(List::stream))
        .containsExactly(3, 4, 2, 5);
  }

  @Test
  void aLonePointWaitsForAnEmptyNodeAndKeepsItToItself() {
    Dispatch dispatch = new Dispatch(RunOrder.ascending(4), done());
    assertThat(give(dispatch, "a/1")).containsExactly(0);
    dispatch.lost(3, 1, true);

    assertThat(give(dispatch, "a/2")).isEmpty();
    assertThat(give(dispatch, "b/1")).containsExactly(3);
    assertThat(give(dispatch, "b/2")).isEmpty();
    assertThat(give(dispatch, "a/2")).containsExactly(1);
    dispatch.takeBack("b/1");
    assertThat(give(dispatch, "b/2")).containsExactly(2);
  }

  @Test
  void everyPointIsGivenOutOnce() {
    Dispatch dispatch = afterPointsOf(0, 5000);
    List<Integer> given = new ArrayList<>();
    dispatch.give("w", 1, 64, WORKERS).ifPresent(first -> given.addAll(first.points()));
    while (given.size() < 5000) {
      given.addAll(dispatch.give("w", 1, 64, WORKERS).orElseThrow().points());
    }

    assertThat(given).containsExactlyElementsOf(IntStream.range(0, 5000).boxed().toList());
  }
}
