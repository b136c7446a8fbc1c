package io.faultline.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.memory.OutOfMemory;
import io.faultline.actors.virtualtime.MachineFailure;
import io.faultline.actors.virtualtime.SpareRuntimes;
import io.faultline.invariants.PrintedClaims.Kind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * No control refutes a claim that {@code run} prints. {@code -Dfaultline.test.seeds} sets the
 * number of experiments in the campaign, and {@code -Dfaultline.test.first-seed} the first seed.
 */
class RandomClaimsTest {

  private static final int QUICK_SEEDS = 6;
  private static final int SEEDS = 210;

  /** One seed in so many is an experiment with any feature, and the others are contentions. */
  private static final int ANY_FEATURE = 3;

  /** One seed in so many also has its bottlenecks tested, which takes about 50 runs. */
  private static final int WITH_BOTTLENECKS = 30;

  /** Claims about holes in swap are rare, so this many further contentions with holes follow. */
  private static final int WITH_HOLES = 40;

  @Tag("integration")
  @Test
  void noControlRefutesAClaimOfAFewExperiments() throws InterruptedException {
    assertThat(claims(LongStream.range(2, 2 + QUICK_SEEDS)))
        .containsKeys(Kind.COLLAPSE, Kind.RIVALS, Kind.CONTROL_TIMES, Kind.CROSS_TALK);
  }

  @Test
  void aRivalThatEndedBeforeTheTaskBeganIsNamed() throws InterruptedException {
    assertThat(claims(LongStream.of(493))).containsKey(Kind.RIVALS);
  }

  @Tag("random")
  @Test
  void noControlRefutesAClaimAndEveryKindOfClaimOccurs() throws InterruptedException {
    long seeds = Long.getLong("faultline.test.seeds", SEEDS);
    long first = Long.getLong("faultline.test.first-seed", 0);
    boolean complete = seeds >= SEEDS;
    LongStream withHoles =
        LongStream.iterate(first + seeds, seed -> seed + 1)
            .filter(seed -> seed % ANY_FEATURE != 0)
            .filter(seed -> RandomContention.of(seed).setup().contains("used-swap"))
            .limit(complete ? WITH_HOLES : 0);
    Map<Kind, Integer> claims =
        claims(LongStream.concat(LongStream.range(first, first + seeds), withHoles));

    System.out.println("Claims tested: " + claims);
    if (complete) {
      // Generated tasks are rarely in lock step, so the warning has its own test.
      assertThat(EnumSet.allOf(Kind.class))
          .allSatisfy(
              kind ->
                  assertThat(claims.getOrDefault(kind, 0))
                      .as("%s", kind)
                      .isGreaterThanOrEqualTo(3));
    }
  }

  private static Map<Kind, Integer> claims(LongStream seeds) throws InterruptedException {
    Map<Kind, Integer> claims = new EnumMap<>(Kind.class);
    List<String> refuted = new ArrayList<>();
    try (SpareRuntimes spares = new SpareRuntimes()) {
      for (long seed : seeds.toArray()) {
        RandomContention contention = seed % ANY_FEATURE == 0 ? null : RandomContention.of(seed);
        // A race would not repeat in the control.
        String text =
            contention == null
                ? RandomExperiment.text(seed).replaceFirst("(?m)^interleaving = \"?parallel.*", "")
                : contention.text();
        try {
          PrintedClaims printed = new PrintedClaims(text, contention, spares);
          printed.ofReadahead().forEach(kind -> claims.merge(kind, 1, Integer::sum));
          if (seed % WITH_BOTTLENECKS == 1) {
            printed.ofBottlenecks().forEach(kind -> claims.merge(kind, 1, Integer::sum));
          }
        } catch (RuntimeException | AssertionError e) {
          // Where there is no room, memory can run out with no process to kill.
          boolean hasNoResult =
              e instanceof MachineFailure
                  && e.getCause() instanceof OutOfMemory
                  && !Room.isLeftIn(CheckedRun.read(text));
          if (!hasNoResult) {
            refuted.add("seed " + seed + ": " + e + "\n" + text);
          }
        }
      }
    }
    assertThat(refuted).as("refuted, beside %s", claims).isEmpty();
    return claims;
  }
}
