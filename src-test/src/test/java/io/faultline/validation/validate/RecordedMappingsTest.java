package io.faultline.validation.validate;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.validation.record.TimedRecording;
import io.faultline.validation.record.TimedRun;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Three tasks map one file on Linux 6.1 and 6.12. The classic LRU activates pages that are young in
 * several mappings, and MGLRU those around a young page.
 */
class RecordedMappingsTest {

  @Tag("integration")
  @Test
  void reclaimActivatesAsManyPagesAsTheKernel() throws IOException {
    TimedRecording recording =
        TimedRecording.read(Path.of("src/test/resources/recordings/timed/mapped-file"));

    try (KnownErrors errors = KnownErrors.of("mappings")) {
      for (TimedRun run : recording.runs()) {
        long emulated =
            new Machine(recording.experiment(run)).run().vmstat().get(VmstatItem.PGACTIVATE);
        errors.within(
            0.15,
            KnownErrors.caseOf("mapped-file", run),
            "pgactivate",
            (double) run.counter("pgactivate"),
            (double) emulated);
      }
    }
  }
}
