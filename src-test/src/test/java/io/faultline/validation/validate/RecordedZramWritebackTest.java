package io.faultline.validation.validate;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.swap.BackingBlocks.BdStat;
import io.faultline.actors.swap.ZramPool.MmStat;
import io.faultline.validation.record.TimedRecording;
import io.faultline.validation.record.TimedRun;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * zram writeback on Linux 6.12. 2038 of the guest's pages are huge, and 2197 of the emulated ones.
 */
@Tag("integration")
class RecordedZramWritebackTest {

  private static final TimedRecording RECORDING =
      TimedRecording.read(Path.of("src/test/resources/recordings/timed/zram-writeback"));

  /** The kernel tells zram of freed slots in batches of this size, and the emulation at once. */
  private static final int SLOT_CACHE = 64;

  @Test
  void theEmulationAgrees() throws IOException {
    try (KnownErrors errors = KnownErrors.of("zram-writeback")) {
      for (TimedRun run : RECORDING.runs()) {
        compare(errors, run);
      }
    }
  }

  private static void compare(KnownErrors errors, TimedRun run) throws IOException {
    MachineReport report = new Machine(RECORDING.reader(run).read()).run();
    MmStat mmStat = report.zram().get(0);
    BdStat bdStat = mmStat.bdStat().orElseThrow();

    compare(errors, run, "zram_used_bytes", mmStat.memUsedTotal(), SLOT_CACHE * 4096L);
    compare(errors, run, "zram_bd_count", bdStat.count(), 0);
    compare(errors, run, "zram_bd_reads", bdStat.reads(), 1);
    compare(errors, run, "zram_bd_writes", bdStat.writes(), 0);
    compare(errors, run, "measured_ns", report.virtualNanos(), 100_000);
  }

  /**
   * Within a tenth, or within a margin. The only page of a short run may be on the drive or not.
   */
  private static void compare(
      KnownErrors errors, TimedRun run, String counter, long emulated, long margin)
      throws IOException {
    long recorded = run.counter(counter);
    errors.compare(
        KnownErrors.caseOf("zram-writeback", run),
        counter,
        (double) recorded,
        (double) emulated,
        Math.abs(emulated - recorded) <= Math.max(margin, recorded / 10));
  }
}
