package io.faultline.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/**
 * Applies the checks of {@link RandomExperimentTest} while two to four host threads race. Every
 * second experiment has the proposed heuristic and zswap. A failure may need many runs to recur.
 */
class RandomParallelTest {

  /** One seed in so many is checked at every instant, if it is small. */
  private static final int SAMPLE = 9;

  /** Many generated workloads never read ahead, so this adds a process that does. */
  private static final String PROPOSAL_WITH_ZSWAP =
      """

      patches.proposed-readahead = true
      zswap.enabled = true
      devices.added.model = virtio-blk
      swap.added { device = added, size = 8MiB, priority = 32767 }
      groups.added.memory-max = 512KiB
      processes.added {
        group = added
        vmas.v.pages = 192
        tasks.seq { vma = v, pattern = sequential, write = true, passes = 3 }
        tasks.rnd { vma = v, pattern = random }
      }
      """;

  @Tag("integration")
  @Test
  void aFewRunsKeepTheirInvariants() {
    check(10);
  }

  @Tag("random")
  @Test
  void twoHundredRunsKeepTheirInvariants() {
    check(200);
  }

  private static void check(int usualSeeds) {
    List<Long> seeds = RandomSeeds.of(usualSeeds).boxed().toList();
    List<MachineReport> reports = new ArrayList<>();
    Assertions.assertAll(
        seeds.stream()
            .<Executable>map(
                seed ->
                    () ->
                        RandomExperimentTest.checkSeed(seed, text(seed), seed % SAMPLE == 0)
                            .ifPresent(reports::add)));
    assertThat(reports.stream().filter(RandomParallelTest::usedProposalAndZswap).count())
        .as("runs that loaded pages from zswap, and in which the proposed heuristic read ahead")
        .isGreaterThanOrEqualTo(seeds.size() / 4);
  }

  private static boolean usedProposalAndZswap(MachineReport report) {
    return report.experiment().readahead().proposed()
        && report.vmstat().get(VmstatItem.SWAP_RA) > 0
        && report.vmstat().get(VmstatItem.ZSWPIN) > 0;
  }

  private static String text(long seed) {
    // A parallel run refuses users' actors.
    String text =
        without("devices\\.\\w+\\.actor ", RandomExperiment.text(seed))
            + "interleaving = \"parallel:%d\"\n".formatted(2 + Math.floorMod(seed, 3));
    if (seed % 2 != 0) {
      return text;
    }
    Dice dice = new Dice(~seed);
    return without("readahead|parameters\\.\\S*Heuristic", text)
        + Dice.block(
            "readahead",
            "algorithm = hits",
            dice.set("scope", "global global global process vma vma task"),
            dice.set("placement", "slots addresses"))
        + PROPOSAL_WITH_ZSWAP;
  }

  private static String without(String keys, String text) {
    return text.lines()
        .filter(line -> !line.matches("(" + keys + ").*"))
        .collect(Collectors.joining("\n", "", "\n"));
  }
}
