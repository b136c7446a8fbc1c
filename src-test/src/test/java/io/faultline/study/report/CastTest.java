package io.faultline.study.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.study.chart.Palette;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Who has a colour of their own. */
class CastTest {

  @Test
  void whoDidNothingHasNoPart() {
    Cast cast = new Cast(List.of("a", "idle", "b"), new long[] {5, 0, 7});

    assertThat(cast.names()).containsExactly("a", "b");
    assertThat(cast.part(0)).isZero();
    assertThat(cast.part(2)).isEqualTo(1);
  }

  @Test
  void withoutKnownActivityTheFirstHaveAColorEach() {
    Cast cast = Cast.inOrder(IntStream.range(0, 10).mapToObj(task -> "t" + task).toList());

    assertThat(cast.names())
        .containsExactly("t0", "t1", "t2", "t3", "t4", "t5", "t6", "others (3)");
    assertThat(IntStream.range(0, 10).map(cast::part))
        .containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 7, 7);
  }

  @Test
  void ofManyTheMostActiveHaveAColourEachAndTheOthersShareTheLast() {
    List<String> names = IntStream.range(0, 20).mapToObj(task -> "t" + task).toList();

    Cast cast = new Cast(names, LongStream.rangeClosed(1, 20).toArray());

    assertThat(cast.names())
        .containsExactly("t13", "t14", "t15", "t16", "t17", "t18", "t19", "others (13)");
    assertThat(cast.part(19)).isEqualTo(6);
    assertThat(cast.part(3)).isEqualTo(Palette.SERIES - 1);
  }

  @Test
  void theForegroundHasTheFirstColorAndTheLookupsShareTheNext() {
    Experiment experiment =
        ExperimentReader.preset("trap").set("processes.backend.tasks.lookup.copies=5").read();
    List<String> names =
        experiment.processes().stream()
            .flatMap(
                process -> process.tasks().stream().map(task -> process.name() + "." + task.name()))
            .toList();
    Cast cast = Cast.ofTasks(experiment, names);

    assertThat(Cast.color(cast.colorGroups(), "report.scan")).isZero();
    assertThat(cast.keys())
        .filteredOn(key -> key.name().startsWith("backend"))
        .hasSize(6)
        .allMatch(key -> key.variable().equals("--series-1"));
  }
}
