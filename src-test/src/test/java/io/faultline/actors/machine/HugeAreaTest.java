package io.faultline.actors.machine;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.protocol.SwapEntry;
import io.faultline.study.runs.SingleRun;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A swap area of 512 GiB costs memory only where it is used. */
class HugeAreaTest {

  private static final int SLOTS = 1 << 27;
  private static final int RUNS = 100;
  private static final int RUN = 32;

  private static Experiment experiment(String more) {
    return ExperimentReader.text(
            "huge",
            """
            devices.d.model = nvme
            swap.s { device = d, size = 512GiB }
            processes.p { vmas.v.pages = 3200, tasks.t { vma = v, pattern = sequential } }
            """
                + more)
        .read();
  }

  /** Runs of slots all over the area, up to its last slot. */
  private static MachineState thinlyUsed(Experiment experiment) {
    MachineState state = new MachineState(experiment, steps -> {});
    long[] entries =
        LongStream.range(0, (long) RUNS * RUN)
            .map(page -> SLOTS - RUN - page / RUN * (SLOTS / RUNS) + page % RUN)
            .toArray();
    new Layout(List.of(entries)).putOnSwap(state);
    for (int page = 0; page < entries.length; page++) {
      int content = state.vmas.get(0).table().tag(page);
      if (state.zswap == null || !state.zswap.layOut(entries[page], content, 0)) {
        state.swapCache.charges().layOut(entries[page], content);
      }
    }
    return state;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kernel = 3.6",
        "kernel = 6.1",
        "kernel = 7.3",
        "kernel = 6.1, devices.d.model = hard-disk",
        "devices.d.model = zram",
        "zswap.enabled = true"
      })
  void itsTablesChecksAndReportsTakeLittleMemory(String setting) {
    Experiment experiment = experiment(setting);
    ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    assertThat(violation(thinlyUsed(experiment))).isEmpty(); // also loads the classes
    long before = thread.getCurrentThreadAllocatedBytes();

    MachineState state = thinlyUsed(experiment);
    assertThat(violation(state)).isEmpty();
    assertThat(new PlacementSurvey(state).whole())
        .isEqualTo(new Placement((long) RUNS * RUN, RUN, 1));
    assertThat(SlotOwners.of("end", state).areas().get(0).extents())
        .hasSize(RUNS)
        .endsWith(new SlotOwners.Extent(SLOTS - RUN, RUN, 0));
    assertThat(state.slotPages().of(0, SLOTS - 1)).isNotZero();

    assertThat(thread.getCurrentThreadAllocatedBytes() - before).isLessThan(20L << 20);
  }

  @Test
  void aSlotThatOnlyOneTableHasIsFoundFarFromAllOthers() {
    MachineState state = thinlyUsed(experiment("devices.d.model = zram"));

    // Only the lowest damaged slot is reported.
    state.slots.areas().take(SwapEntry.of(0, 900_000));
    assertThat(violation(state)).isEqualTo("slot 0:900000 is allocated but unused");
    state.swapCache.charges().layOut(SwapEntry.of(0, 800_000), 1);
    assertThat(violation(state)).isEqualTo("slot 0:800000 is free, and zram has it");
    state.swapCache.slots().layOut(SwapEntry.of(0, 700_000), 0, 0);
    assertThat(violation(state)).isEqualTo("slot 0:700000 counts 1 ptes, but 0 refer to it");
    state.vmas.get(0).table().layOut(0, SwapEntry.of(0, 600_000));
    assertThat(violation(state)).isEqualTo("slot 0:600000 counts 0 ptes, but 1 refer to it");
  }

  /** On Linux 6.1, successive clusters lie 64 MiB apart. */
  @Tag("integration")
  @ParameterizedTest
  @ValueSource(
      strings = {"devices.d.model = nvme", "devices.d.model = zram", "zswap.enabled = true"})
  void aRunThatSpreadsOverTheAreaKeepsItsInvariants(String setting) {
    String spread = "kernel = 6.1, processes.p.vmas.v.pages = 20000, ";
    MachineReport report = new SingleRun(experiment(spread + setting)).run().report();

    assertThat(report.invariantsHold()).isTrue();
  }

  /** The pools get their frames only when the machine starts, so this checks only the slots. */
  private static String violation(MachineState state) {
    return new Invariants(state)
        .check().stream()
            .filter(invariant -> invariant.name().startsWith("every slot"))
            .findFirst()
            .orElseThrow()
            .detail();
  }
}
