package io.faultline.validation.validate;

import io.faultline.config.Experiment;
import io.faultline.validation.record.TimedRecording;
import io.faultline.validation.record.TimedRun;
import io.faultline.validation.validate.HeuristicChanges.Outcome;
import io.faultline.validation.validate.HeuristicChanges.Side;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Li's two workloads on a real kernel with the heuristics of 2012, against the emulation. */
@Tag("readahead-2012")
class RecordedWritersTest {

  @Test
  void theEmulationHasTheRecordedChanges() throws IOException, InterruptedException {
    try (KnownErrors errors = KnownErrors.of("writers-2012")) {
      for (String workload : List.of("random", "mixed")) {
        TimedRecording recording =
            TimedRecording.read(HeuristicChanges.RECORDINGS.resolve(workload));
        HeuristicChanges.check(
            errors,
            workload,
            recording.bySetting().values().stream().map(runs -> side(recording, runs)).toList());
      }
    }
  }

  private static Side side(TimedRecording recording, List<TimedRun> runs) {
    List<Experiment> experiments = runs.stream().map(recording::experiment).toList();
    return new Side(
        experiments.get(0).readahead().algorithm(),
        runs.stream()
            .map(
                run ->
                    new Outcome(
                        run.slowestNanos(), run.counter("pgmajfault"), run.counter("pswpin")))
            .toList(),
        experiments);
  }
}
