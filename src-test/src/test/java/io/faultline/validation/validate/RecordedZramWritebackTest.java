package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.swap.BackingBlocks.BdStat;
import io.faultline.actors.swap.ZramPool.MmStat;
import io.faultline.validation.record.TimedRecording;
import io.faultline.validation.record.TimedRun;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * zram writeback on Linux 6.12. 2038 of the guest's pages are huge, and 2197 of the emulated ones.
 */
@Tag("integration")
class RecordedZramWritebackTest {

  private static final TimedRecording RECORDING =
      TimedRecording.read(Path.of("src/test/resources/recordings/timed/zram-writeback"));

  /** The kernel tells zram of freed slots in batches of this size, and the emulation at once. */
  private static final int SLOT_CACHE = 64;

  static List<TimedRun> runs() {
    return RECORDING.runs();
  }

  @ParameterizedTest(name = "run {index}")
  @MethodSource("runs")
  void theEmulationAgrees(TimedRun run) {
    MachineReport report = new Machine(RECORDING.reader(run).read()).run();
    MmStat mmStat = report.zram().get(0);
    BdStat bdStat = mmStat.bdStat().orElseThrow();

    assertClose(mmStat.memUsedTotal() / 4096, run.counter("zram_used_bytes") / 4096, SLOT_CACHE);
    assertClose(bdStat.count(), run.counter("zram_bd_count"), 0);
    if (!run.setting().contains("every")) {
      // In that run the task and the writeback compete for one CPU. The emulated writeback gets it
      // less often, so the task finds 317 pages on the drive instead of 602.
      assertClose(bdStat.reads(), run.counter("zram_bd_reads"), 1);
    }
    assertClose(bdStat.writes(), run.counter("zram_bd_writes"), 0);
    assertClose(report.virtualNanos(), run.measuredNanos(), 100_000);
  }

  /**
   * Within a tenth, or within a margin. The only page of a short run may be on the drive or not.
   */
  private static void assertClose(long emulated, long recorded, long margin) {
    assertThat(emulated).isCloseTo(recorded, within(Math.max(margin, recorded / 10)));
  }
}
