package io.faultline.app.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.actors.cpu.Activity;
import io.faultline.actors.machine.LockReport;
import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Presets;
import io.faultline.config.SmallPresets;
import io.faultline.config.StartDelays;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A film says what the report says, and watching changes nothing. */
class CameraTest {

  static List<String> presets() {
    return Presets.names();
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("presets")
  void theLastFrameHasTheSumsOfTheReport(String preset) {
    Experiment experiment = SmallPresets.of(preset).read();
    List<Camera.Film> films = new ArrayList<>();
    MachineReport report =
        new Machine(experiment).withEventHash().watchedBy(new Camera(experiment, films::add)).run();

    MachineReport unwatched = new Machine(experiment).withEventHash().run();
    assertThat(report.eventHash()).isEqualTo(unwatched.eventHash());
    List<Camera.Frame> frames = films.get(films.size() - 1).frames();
    Camera.Frame last = frames.get(frames.size() - 1);
    assertThat(frames)
        .hasSizeBetween(2, Camera.MOST_FRAMES)
        .extracting(Camera.Frame::nanos)
        .isSorted();
    assertThat(last.nanos()).isEqualTo(report.virtualNanos());
    assertThat(Arrays.stream(last.calls()).sum())
        .isEqualTo(report.windows().values().stream().mapToLong(Long::longValue).sum());
    assertThat(Arrays.stream(last.spent()).flatMapToLong(Arrays::stream).sum())
        .isEqualTo(report.ledger().spent());
    assertThat(Arrays.stream(last.where().memory()).sum())
        .isEqualTo(experiment.machine().memoryPages() - report.memory().free());
    assertThat(frames)
        .allMatch(frame -> Arrays.stream(frame.where().memory()).allMatch(pages -> pages >= 0));
    assertThat(last.where().slots())
        .isEqualTo(report.areas().stream().mapToLong(MachineReport.AreaReport::used).sum());
    assertThat(last.some()).isEqualTo(report.pressure().machine().some().totalNanos());
    assertThat(last.full()).isEqualTo(report.pressure().machine().full().totalNanos());
    assertThat(report.pressure()).isEqualTo(unwatched.pressure());
    Camera.Film film = films.get(films.size() - 1);
    for (MachineReport.TaskReport task : report.tasks()) {
      int lane = film.tasks().indexOf(task.process() + "." + task.spec().name());
      if (lane >= 0) {
        assertThat(last.faults()[lane]).isEqualTo(task.record().majorFaults());
        assertThat(last.accesses()[lane]).isEqualTo(task.record().accesses());
        assertThat(film.lanes().get(lane).endNanos())
            .isBetween(task.record().virtualNanos(), report.virtualNanos());
      }
    }
  }

  @Test
  void aLoneReaderRunsOrWaitsUntilItEnds() {
    Experiment experiment = SmallPresets.of("sequential").read();
    List<Camera.Film> films = new ArrayList<>();
    MachineReport report =
        new Machine(experiment).watchedBy(new Camera(experiment, films::add)).run();

    List<Camera.Frame> frames = films.get(films.size() - 1).frames();
    long[] busy = frames.get(frames.size() - 1).busy()[0];
    assertThat(Arrays.stream(busy).sum()).isEqualTo(report.virtualNanos());
    assertThat(busy[Activity.RUNNING.ordinal()]).isPositive();
    assertThat(busy[Activity.IO.ordinal()]).isPositive();
  }

  @Test
  void aFilmHasTheLocksAndShootdownsOfTheMeasuredPhaseOnly() {
    String hocon =
        """
        kernel = "4.9", init = parallel, push-out = false
        machine { cpus = 16, memory = 8MiB, cpu.model = server }
        devices.d.model = ramdisk
        swap.a { device = d, size = 32MiB }
        processes.p { copies = 16, vmas.v.pages = 160, tasks.t { vma = v, pattern = sequential } }
        """;
    Experiment experiment = ExperimentReader.text("contended", hocon).read();
    List<Camera.Film> films = new ArrayList<>();
    LockReport locks =
        new Machine(experiment).watchedBy(new Camera(experiment, films::add)).run().locks();

    Camera.Film film = films.get(films.size() - 1);
    Camera.Frame last = film.frames().get(film.frames().size() - 1);
    assertThat(Arrays.stream(last.spun()).sum()).isPositive().isEqualTo(locks.waitNanos());
    assertThat(last.shootdowns()).isPositive().isEqualTo(locks.shootdowns().count());
    assertThat(film.contention()).isEqualTo(Contention.of(locks));
  }

  @Test
  void aLaneEndsWithItsTask() {
    Experiment experiment = SmallPresets.of("mixed").set("order=[p2]").read();
    List<Camera.Film> films = new ArrayList<>();
    MachineReport report =
        new Machine(experiment).watchedBy(new Camera(experiment, films::add)).run();

    assertThat(films.get(films.size() - 1).lanes().subList(0, 2))
        .extracting(Lanes.Lane::endNanos)
        .containsExactly(
            StartDelays.GAP_NANOS + report.tasks().get(0).record().virtualNanos(),
            report.tasks().get(1).record().virtualNanos());
  }

  @Test
  void theFilmOfARangeIsFinerAndAgreesWithTheWholeFilm() {
    Experiment experiment = SmallPresets.of("mixed").read();
    List<Camera.Film> films = new ArrayList<>();
    new Machine(experiment).watchedBy(new Camera(experiment, films::add)).run();
    List<Camera.Frame> whole = films.get(films.size() - 1).frames();
    Camera.Frame from = whole.get(40);
    Camera.Frame to = whole.get(50);

    Camera.Film film =
        (Camera.Film)
            Jobs.film(
                    new Choice(ExperimentReader.text("zoomed", experiment.render()), ""),
                    from.nanos(),
                    to.nanos(),
                    Census.WHOLE)
                .run(progress -> {});

    List<Camera.Frame> fine = film.frames();
    assertThat(fine).hasSizeBetween(30, Camera.MOST_FRAMES);
    assertThat(fine.get(0).nanos()).isLessThan(from.nanos());
    assertThat(List.of(fine.get(1), fine.get(fine.size() - 1)))
        .usingRecursiveComparison()
        .ignoringFields("where")
        .isEqualTo(List.of(from, to));
  }

  @Test
  void aRangeBehindTheEndHasTheLastFrameAndAnEmptyRangeIsRefused() {
    Choice choice = new Choice(SmallPresets.of("sequential"), "");
    Camera.Film film =
        (Camera.Film) Jobs.film(choice, 1L << 50, 1L << 51, Census.WHOLE).run(progress -> {});
    assertThat(film.frames()).hasSize(1);
    assertThatThrownBy(() -> Jobs.film(choice, 5, 5, Census.WHOLE))
        .hasMessageContaining("less than to");
  }

  @Test
  void aMapOfSingleSlotsShowsTheRunsOfVmasThatTheWholeMapBlurs() {
    String hocon =
        """
        kernel = "6.1", order = names, intersperse = 2
        devices.d.model = hard-disk
        swap.a { device = d, size = 32MiB }
        processes.p {
          vmas { a { pages = 2048, populate = true }, b { pages = 2048, populate = true } }
          tasks.t { vma = b, pattern = sequential, accesses = 1 }
        }
        """;
    Choice choice = new Choice(ExperimentReader.text("interspersed", hocon), "");

    Camera.Film film = (Camera.Film) Jobs.film(choice, 0, 1, Census.WHOLE).run(progress -> {});
    assertThat(film.vmas()).containsExactly("p.b", "p.a");
    assertThat(film.frames().get(0).where().areas())
        .containsExactly(new Census.AreaMap(4, "4".repeat(1024), "\\".repeat(1024)));

    film = (Camera.Film) Jobs.film(choice, 0, 1, 3585).run(progress -> {});
    String free = ".".repeat(512);
    assertThat(film.frames().get(0).where().areas())
        .containsExactly(new Census.AreaMap(1, "4".repeat(512) + free, "9944".repeat(128) + free));
  }

  @Test
  void decisionsGoOnWhereTheyWereLeft() {
    Experiment mixed = Presets.read("mixed");
    List<Decisions.Decision> first = Decisions.after(-1, mixed);
    assertThat(Decisions.after(first.get(499).nanos(), mixed).subList(0, 500))
        .isEqualTo(first.subList(500, 1000));
  }

  @Tag("integration")
  @Test
  void withoutReadaheadThereIsNoDecisionToStepTo() {
    assertThat(
            Decisions.after(
                -1, ExperimentReader.preset("sequential").set("machine.page-cluster=0").read()))
        .isEmpty();
  }
}
