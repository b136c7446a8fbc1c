package io.faultline.app.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.ExperimentReader;
import io.faultline.study.runs.ResultCache;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class CachedJobsTest {

  private static final ExperimentReader SMALL =
      ExperimentReader.preset("shared-counter")
          .set("processes.p1.vmas.v.pages=256")
          .set("processes.p2.vmas.v.pages=256");
  private static final Choice ONE = new Choice(SMALL, "");

  @TempDir private Path directory;

  @Test
  void aComparisonIsReused() {
    checkReuse(
        cache -> Jobs.comparison(ONE, new Choice(SMALL.set("vm.page-cluster=0"), ""), cache));
  }

  @Test
  void theRerunsForBottlenecksAreReused() {
    checkReuse(cache -> Jobs.bottlenecks(ONE, cache));
  }

  private void checkReuse(Function<ResultCache, Jobs.Job> job) {
    Object expected = job.apply(ResultCache.NONE).run(progress -> {});
    List<String> notes = new ArrayList<>();
    for (int time = 0; time < 2; time++) {
      assertThat(job.apply(ResultCache.at(directory, "", notes::add)).run(progress -> {}))
          .isEqualTo(expected);
    }
    assertThat(notes)
        .singleElement()
        .asString()
        .matches("reused (\\d+) of \\1 runs from the cache");
  }
}
