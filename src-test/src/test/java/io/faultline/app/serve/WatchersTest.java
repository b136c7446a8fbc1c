package io.faultline.app.serve;

import io.faultline.actors.hold.Director;
import io.faultline.actors.machine.Machine;
import io.faultline.actors.observe.EventLog;
import io.faultline.config.Experiment;
import io.faultline.determinism.StepByStep;
import io.faultline.invariants.CheckedRun;
import io.faultline.invariants.RandomExperiment;
import io.faultline.study.fault.Fault;
import io.faultline.study.fault.FaultQuery;
import io.faultline.study.fault.FaultSearch;
import io.faultline.study.perfetto.PerfettoFile;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No way of watching a random experiment changes its results. The properties are those of {@code
 * RandomExperimentTest}.
 */
@Tag("integration")
class WatchersTest {

  private static final int SEEDS = 12;

  static LongStream seeds() {
    long first = Long.getLong("faultline.test.first-seed", 0);
    return LongStream.range(first, first + Long.getLong("faultline.test.seeds", SEEDS));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void watchingChangesNoResult(long seed, @TempDir Path directory) {
    Experiment experiment = CheckedRun.read(RandomExperiment.text(seed), "interleaving=fifo");
    List<String> unwatched = StepByStep.results(new Machine(experiment)::run);

    Machine logged = new Machine(experiment).mappingSlots();
    logged.withEventLog(new EventLog(Writer.nullWriter(), "\"format\":1"));
    new PerfettoFile(directory.resolve("trace").toString(), null, null, experiment).follow(logged);
    StepByStep.assertSame(unwatched, StepByStep.results(logged::run));

    Machine filmed = new Machine(experiment).watchedBy(new Camera(experiment, film -> {}));
    filmed
        .watchedBy(
            new FaultSearch(experiment, new FaultQuery(Fault.Kind.LOST, "", Long.MAX_VALUE, 0), 1))
        .directedBy(new Director() {});
    StepByStep.assertSame(unwatched, StepByStep.results(filmed::run));
  }
}
