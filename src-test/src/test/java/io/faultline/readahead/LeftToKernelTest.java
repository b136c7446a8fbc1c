package io.faultline.readahead;

import static io.faultline.testkit.RunAssert.assertThatRun;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.actors.readahead.Fault;
import io.faultline.actors.readahead.ReadaheadPolicy;
import io.faultline.actors.readahead.Reads;
import io.faultline.app.Typed;
import io.faultline.testkit.RunAssert;
import io.faultline.testkit.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A policy can leave faults to Linux's own readahead. */
public class LeftToKernelTest {

  /** Has no opinion, and relies on the default for its hits. */
  public static final class LeavesAll implements ReadaheadPolicy {
    @Override
    public Reads onMiss(Fault fault) {
      return Reads.KERNEL;
    }
  }

  /** Reads nothing ahead for the second task, and keeps its faults from Linux. */
  public static final class HidesLookups implements ReadaheadPolicy {
    @Override
    public Reads onMiss(Fault fault) {
      return onHit(fault);
    }

    @Override
    public Reads onHit(Fault fault) {
      return fault.task() == 0 ? Reads.KERNEL : Reads.NONE;
    }
  }

  private static final String SHARED =
      """
      kernel = "7.3", devices.d.model = nvme, swap.s { device = d, size = 16MiB }
      processes.db {
        vmas.v { pages = 1024, populate = true }
        tasks.a-scan { vma = v, pages = 256, pattern = sequential, think = 20us }
        tasks.b-lookup { vma = v, first-page = 256, pattern = random, accesses = 200 }
      }
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "machine.vma-ra-enabled = false",
        "devices.d.model = hard-disk",
        "machine.page-cluster = 0",
        "machine.page-cluster = 5",
        "kernel = \"3.6\"",
        "kernel = \"4.9\"",
        "zswap.enabled = true",
        "groups.g.memory-max = 1MiB, processes.db.group = g",
        "objects.o.pages = 256, processes.db.tasks.c { object = o, pattern = sequential }"
      })
  void aPolicyThatLeavesEveryFaultRunsExactlyAsLinuxDoes(String change) {
    Scenario scenario = Scenario.text(SHARED + change);
    RunAssert linux = assertThatRun(scenario);
    RunAssert left = assertThatRun(scenario.withPolicy(LeavesAll.class)).keepsInvariants();

    for (String metric : new String[] {"slowest", "pgmajfault", "swap_ra", "pswpout"}) {
      assertThat(left.value(metric)).as(metric).isEqualTo(linux.value(metric));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "machine.vma-ra-enabled = false"})
  void linuxHearsOnlyOfTheFaultsThatAreLeftToIt(String change) {
    Scenario scenario = Scenario.text(SHARED + change);
    String misses = "tasks.db.a-scan.pgmajfault";
    double alone =
        assertThatRun(Scenario.text(SHARED.replaceAll(".*b-lookup.*\n", "") + change))
            .value(misses);

    assertThat(assertThatRun(scenario).value(misses)).isGreaterThan(alone);
    assertThat(
            assertThatRun(scenario.withPolicy(HidesLookups.class)).keepsInvariants().value(misses))
        .isEqualTo(alone);
  }

  @Test
  void theOutputSaysWhoDecided(@TempDir Path directory) throws IOException {
    String tiny = "readahead = lookahead, groups.g.memory-max = 1MiB, processes.db.group = g";
    String file = Files.writeString(directory.resolve("e.conf"), SHARED + tiny).toString();
    String log = directory.resolve("e.jsonl").toString();

    assertThat(Typed.typed("run", file, "--events", log).out().replaceAll("\\s+", " "))
        .contains("lookahead chose none", "left misses to Linux", "less than 4 MiB of memory")
        .doesNotContain("keeps its own state");
    assertThat(Typed.typed("explain", log, "--task", "db.a-scan").out())
        .contains("lookahead decided none of these windows");
    assertThat(Typed.typed("run", file, "--set", "vm.page-cluster=0").out()).doesNotContain("zram");
  }

  @Test
  void theDecisionCannotBeCombined() {
    assertThatThrownBy(() -> Reads.KERNEL.and(Reads.pages(1, 2)))
        .hasMessage("Reads.KERNEL cannot be combined with other reads");
    assertThatThrownBy(() -> Reads.KERNEL.tagged(1)).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(Reads.KERNEL::afterMissedPage).isInstanceOf(IllegalArgumentException.class);
  }
}
