package io.faultline.invariants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.javadsl.Behaviors;
import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.virtualtime.MachineFailure;
import io.faultline.config.Experiment;
import io.faultline.device.DriveActor;
import io.faultline.protocol.observation.VmaEvent;
import io.faultline.study.report.Findings;
import io.faultline.study.report.Summary;
import io.faultline.study.runs.RunResult;
import io.faultline.testkit.RunAssert;
import io.faultline.testkit.Scenario;
import io.faultline.testkit.SteppedMachine;
import io.faultline.validation.validate.KnownErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What follows an I/O error on a swap device. */
class DriveErrorsTest {

  private static final String MACHINE =
      """
      kernel = "6.12"
      machine.lru = classic
      devices.d.model = nvme
      swap.s { device = d, size = 16MiB }
      groups.g.memory-max = 1MiB
      """;

  private static final String WRITER =
      MACHINE
          + """
      init = none
      processes.p { group = g, vmas.v.pages = 1024 }
      processes.p.tasks.t { vma = v, pattern = sequential, write = true, accesses = 2048 }
      """;

  private static final String PARENT =
      "push-out = true, processes.p { group = g, vmas.v { pages = %s, populate = true } }\n";
  private static final String RECLAIM = "memory-reclaim.r { group = g, amount = 1MiB, at = 2s }\n";

  /** Fails every request of its first second. */
  private static final DriveActor RECOVERING =
      clock ->
          Behaviors.<DriveActor.Request>receiveMessage(
              request -> {
                clock.tellAfter(
                    request.write() ? 0 : 100_000,
                    request.replyTo(),
                    request.nanos() < 1_000_000_000 ? request.failed() : request.done());
                return Behaviors.same();
              });

  private static String touch(String process, String target, int page, int second) {
    return "processes.%s.tasks.t { %s, pattern = sequential, first-page = %s, pages = 1, accesses = 1, start = %ss }\n"
        .formatted(process, target, page, second);
  }

  private static String fork(String name, int page, int second) {
    return "processes." + name + ".fork-of = p\n" + touch(name, "vma = v", page, second);
  }

  /** The cases of tools/record/errors/cases.c. */
  private static String workload(String name) {
    return switch (name) {
      case "read" -> PARENT.formatted(1) + fork("a", 0, 0);
      case "fork" -> workload("read") + fork("b", 0, 3);
      case "readahead" -> PARENT.formatted(2) + fork("a", 0, 0) + fork("b", 1, 3);
      case "reclaimed" -> workload("readahead") + RECLAIM;
      case "tmpfs" ->
          "push-out = true, objects.o { group = g, pages = 1 }\n"
              + RECLAIM
              + touch("a", "object = o, access = map", 0, 0)
              + touch("b", "object = o, access = map", 0, 3)
              + touch("c", "object = o, access = file", 0, 4);
      case "swapoff" -> PARENT.formatted(1) + "swapoff.off.area = s\n" + fork("a", 0, 3);
      case "write" ->
          PARENT.formatted(1)
              + RECLAIM
              + touch("p", "vma = v", 0, 3)
              // In the guest, one thread fills the page and pages it out, on one CPU.
              + "machine.cpus = 1\n"
              + "push-out = false, processes.p.tasks.out { vma = v, pattern = sequential, give-back = pageout }";
      default -> throw new IllegalArgumentException(name);
    };
  }

  /** Returns what the guest would print. */
  private static String outcome(String kernel, String workload) {
    Scenario scenario =
        Scenario.text(MACHINE + workload)
            .set("kernel=" + kernel)
            .withDrive("d", RECOVERING)
            .checkedAlways();
    try (SteppedMachine machine = scenario.start()) {
      List<String> words = new ArrayList<>();
      for (int left = workload.split("accesses = 1,", -1).length - 1; left > 0; left--) {
        List<String> errors = new ArrayList<>();
        machine.runUntil(
            VmaEvent.class,
            event -> {
              if (event instanceof VmaEvent.Failed failed) {
                errors.add(failed.error());
              }
              return event instanceof VmaEvent.Served;
            });
        words.add(errors.isEmpty() ? "intact" : errors.get(0));
      }
      RunAssert run = machine.finish().keepsInvariants();
      assertThat(run.value("kills")).isEqualTo(Collections.frequency(words, "SIGBUS"));
      for (String counter : List.of("pswpin", "pswpout", "pgmajfault", "swap_ra_hit", "oom_kill")) {
        words.add(counter + "=" + Math.round(run.value(counter)));
      }
      return String.join(" ", words);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"6.12", "7.3"})
  void theEmulationAgreesWithTheGuest(String kernel) throws IOException {
    List<String> recorded = recorded(kernel).filter(line -> !line.startsWith("writer")).toList();
    assertThat(
            recorded.stream()
                .map(line -> line.substring(0, line.indexOf(':')))
                .map(name -> name + ": " + outcome(kernel, workload(name))))
        .hasSize(7)
        .isEqualTo(recorded);
  }

  private static Stream<String> recorded(String kernel) throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/drive-errors", kernel + ".txt")).stream()
        .skip(1);
  }

  @Tag("integration")
  @Test
  void aWriterWhoseWritesAllFailEndsAsInTheGuest() throws IOException {
    try (KnownErrors errors = KnownErrors.of("failed-writes")) {
      for (String kernel : List.of("6.12", "7.3")) {
        for (String lru : List.of("classic", "mglru")) {
          compareWriter(errors, kernel, lru, "n");
          compareWriter(errors, kernel, lru, "y");
        }
      }
    }
  }

  private static void compareWriter(KnownErrors errors, String kernel, String lru, String zswap)
      throws IOException {
    String writer = "writer " + lru + " zswap=" + zswap;
    String real =
        recorded(kernel).filter(line -> line.startsWith(writer)).findFirst().orElseThrow();
    String machine = "kernel = \"%s\", machine.lru = %s\n".formatted(kernel, lru);
    String emulated =
        fateOfWriter(machine + (zswap.equals("y") ? "zswap.shrinker-enabled = true" : ""));
    for (String fate : List.of("stuck", "killed", "finished")) {
      errors.within(
          0,
          "drive-errors on " + kernel + ", " + writer,
          fate + " runs, of 1",
          real.endsWith(fate) ? 1 : 0,
          emulated.equals(fate) ? 1 : 0);
    }
  }

  /** Returns what tools/record/errors/writer.c would print. */
  private static String fateOfWriter(String settings) {
    Experiment experiment =
        CheckedRun.read(
            WRITER + settings,
            "machine.cpus=1",
            "processes.p.vmas.v.pages=2048",
            "devices.d.write-error-rate=1");
    try {
      return new Machine(experiment).run().killed().isEmpty() ? "finished" : "killed";
    } catch (MachineFailure failure) {
      RunResult result = RunResult.of(experiment, failure);
      assertThat(result).isNotInstanceOf(RunResult.Killed.class);
      assertThat(result.problem()).startsWith("livelock in cgroup g: writes to swap failed");
      return "stuck";
    }
  }

  @Test
  void withoutPoisonTmpfsReadsThePageAgainAfterReclaim() {
    String tmpfs = workload("tmpfs").replaceAll("processes.c.*", "");
    assertThat(outcome("6.12", tmpfs + "rules.read-error-poisons = false"))
        .startsWith("SIGBUS intact pswpin=2");
  }

  @Test
  void everyProcessThatWaitsForTheReadGetsSigbus() {
    for (String name : List.of("fork", "tmpfs")) {
      MachineReport run =
          CheckedRun.mortal(
              CheckedRun.read(
                  MACHINE + workload(name),
                  "processes.b.tasks.t.start=0s",
                  "devices.d.read-error-rate=1"));
      assertThat(run.killed())
          .extracting(victim -> victim.killer() + " " + victim.process())
          .containsExactlyInAnyOrder("SIGBUS a", "SIGBUS b");
      assertThat(run.devices().get(0).statistics().readErrors()).isEqualTo(1);
      assertThat(RunResult.of(run).problem()).startsWith("SIGBUS: ");
      assertThat(Findings.of(Summary.of(run, 0)))
          .contains("On drive d, 1 of 1 read requests and 0 of 0 write requests failed.")
          .noneMatch(line -> line.contains("OOM"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kernel=3.14",
        "kernel=7.3",
        "machine.lru=mglru",
        "machine.lru=exact",
        "machine.lru=io.faultline.invariants.RandomEviction",
        "machine.wait-for-swap-writes=true"
      })
  void aRunEndsAlthoughEveryWriteFails(String setting) {
    MachineReport run = run(setting, "devices.d.write-error-rate=1");
    assertThat(run.killed()).singleElement().matches(victim -> victim.killer().isKernel());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "machine.lru=mglru",
        "machine.lru=exact",
        "machine.lru=io.faultline.invariants.RandomEviction",
        "zswap.shrinker-enabled=true"
      })
  void pagesSurviveOccasionalWriteErrors(String setting) {
    MachineReport run =
        run(setting, "devices.d.write-error-rate=0.3", "machine.wait-for-swap-writes=true");
    assertThat(run.devices().get(0).statistics().writeErrors()).isPositive();
    assertThat(run.killed()).isEmpty();
  }

  @Test
  void linux73CannotRepeatAFailedWriteOfTmpfs() {
    String tmpfs =
        "push-out = false, objects.o { group = g, pages = 1 }, memory-reclaim.first { group = g, amount = 4KiB }\n"
            + RECLAIM
            + touch("a", "object = o, access = map", 0, 3);
    assertThat(outcome("7.3.8", tmpfs)).startsWith("intact pswpin=0 pswpout=1 ");
    assertThat(outcome("6.12", tmpfs)).startsWith("intact pswpin=1 ");
  }

  @Test
  void aRateOfZeroChangesNoEvent() {
    assertThat(run("devices.d.read-error-rate=0").eventHash()).isEqualTo(run().eventHash());
  }

  private static MachineReport run(String... settings) {
    MachineReport run =
        new Machine(CheckedRun.read(WRITER, settings))
            .withEventHash()
            .deliveringAtMost(3_000_000)
            .run();
    CheckedRun.verify(run);
    return run;
  }

  @Test
  void errorsThatAreNotModeledAreRefused() {
    String file = "files.f { device = d, size = 4KiB }\n" + touch("a", "file = f", 0, 0);
    assertThatThrownBy(() -> CheckedRun.read(MACHINE + file, "devices.d.write-error-rate=0.1"))
        .hasMessageContaining(
            "must be 0, because errors are not modeled on a drive that holds files");
    assertThatThrownBy(() -> outcome("6.12", file))
        .hasMessageContaining("with an error, but errors are not modeled");
    assertThatThrownBy(() -> outcome("5.8", workload("swapoff")))
        .hasMessageContaining("swapoff before Linux 5.19");
    assertThatThrownBy(() -> run("devices.d.model=zram", "devices.d.read-error-rate=1"))
        .hasMessageContaining("read-error-rate");
  }

  @Test
  void aPrefetchThatFailsSendsNoSignalBeforeThePageIsUsed() {
    String workload = PARENT.formatted(1) + touch("p", "vma = v, prefetch = populate-read", 0, 0);
    try (SteppedMachine machine =
        Scenario.text(MACHINE + workload).withDrive("d", RECOVERING).start()) {
      assertThat(machine.runUntil(VmaEvent.Failed.class).error()).isEqualTo("EFAULT");
      assertThat(machine.runUntil(VmaEvent.Failed.class).error()).isEqualTo("SIGBUS");
      machine.finish().keepsInvariants();
    }
  }
}
