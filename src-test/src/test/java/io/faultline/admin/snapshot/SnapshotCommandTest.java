package io.faultline.admin.snapshot;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.app.Typed;
import io.faultline.config.ExperimentReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotCommandTest {

  private final MachineCopies copies;
  private final Path out;

  SnapshotCommandTest(@TempDir Path directory) throws IOException {
    copies = MachineCopies.of("rhel9", directory);
    out = directory.resolve("host.conf");
  }

  private Typed snapshot(String options) {
    List<String> words = new ArrayList<>(List.of("snapshot", "--out", out.toString()));
    for (String word : options.split(" ", -1)) {
      words.add(
          word.replace("BEFORE", copies.before().toString())
              .replace("AFTER", copies.after().toString()));
    }
    return typed(words.toArray(String[]::new));
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    "--pid 700",
    "--cgroup /sys/fs/cgroup/system.slice/crond.service/",
    "--cgroup system.slice/crond.service"
  })
  void aSmallProcessOrItsCgroupCanBeNamed(String option) {
    assertThat(copies.snapshot().reader("s").read().render()).doesNotContain("crond");

    Typed typed = snapshot("--root BEFORE --root AFTER --pid 9999 " + option);

    assertThat(typed.exitCode()).isZero();
    assertThat(typed.out()).contains("java (PID 1300): 0.98 GiB resident, 0 KiB on swap, busy");
    assertThat(typed.err()).contains("--pid 9999 is left out.");
    assertThat(ExperimentReader.file(out).read().render()).contains("crond", "memory-max = 64MiB");
  }

  @Test
  void oneCopyGivesAnIdleMachine() {
    assertThat(snapshot("--root AFTER").err()).contains("all processes are emulated as idle");
    assertThat(ExperimentReader.file(out).read().totalAccesses()).isZero();
  }

  @Tag("integration")
  @Test
  void theFileSaysThatThereIsNoSwap() throws IOException {
    Files.writeString(copies.after().resolve("proc/swaps"), "Filename Type Size Used Priority\n");

    assertThat(snapshot("--root AFTER").exitCode()).isZero();
    assertThat(out).content().contains("# No swap area was found.");
  }

  @Test
  void onlyItsOwnerCanReadASnapshot() throws IOException {
    assertThat(snapshot("--root AFTER").exitCode()).isZero();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(out)))
        .isEqualTo("rw-------");
  }

  @Test
  void anExistingFileIsNeverOverwritten() throws IOException {
    Files.writeString(out, "mine");

    assertThat(snapshot("--root AFTER").exitCode()).isEqualTo(2);
    assertThat(out).hasContent("mine");
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    "--root AFTER --root BEFORE, the second must be later",
    "--root AFTER --root AFTER --root AFTER, once or twice",
    "--root AFTER/sys, cannot read MemTotal",
    "--root AFTER --cgroup /none, no such memory cgroup",
    "--root AFTER --measure-working-set, cannot be combined with --root",
    "--root AFTER --seconds 3, cannot be combined with --root",
    "--seconds 3601, between 0 and 3600"
  })
  void wrongInputIsRefusedAndWritesNothing(String options, String message) {
    Typed typed = snapshot(options);

    assertThat(typed.exitCode()).isEqualTo(2);
    assertThat(typed.err()).contains(message).hasLineCount(1);
    assertThat(out).doesNotExist();
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    "proc/meminfo, MemTotal: 9999999999999999999999 kB, 2, cannot read MemTotal",
    "proc/meminfo, MemTotal: 163, 2, cannot read MemTotal",
    "proc/swaps, Filename Type, 0, Cannot read /proc/swaps",
    "proc/sys/kernel/osrelease, '', 0, The emulated one is a guess",
    "proc/1300/smaps, garbage, 0, Cannot read smaps of java",
    "proc/1300/cgroup, 0::/caf\u00e9, 0, is not UTF-8"
  })
  void aDamagedFileIsNamed(String file, String text, int exitCode, String message)
      throws IOException {
    Files.writeString(copies.after().resolve(file), text, StandardCharsets.ISO_8859_1);

    Typed typed = snapshot("--root AFTER");

    assertThat(typed.exitCode()).isEqualTo(exitCode);
    assertThat(typed.err()).contains(message).doesNotContain("cannot be emulated");
    assertThat(Files.exists(out)).isEqualTo(exitCode == 0);
  }

  @Test
  void theWarningAboutPageAgingComesBeforeAnythingIsRead() {
    // The missing cgroup ends the command before it can write to clear_refs.
    Typed typed = snapshot("--measure-working-set --cgroup /no/such/cgroup");

    assertThat(typed.exitCode()).isEqualTo(2);
    assertThat(typed.err().lines().findFirst().orElseThrow()).contains("page aging");
  }

  @Tag("integration")
  @Test
  @EnabledOnOs(OS.LINUX)
  void theRunningMachineGivesAValidExperiment() {
    assertThat(snapshot("--seconds 0").exitCode()).isZero();
    assertThat(ExperimentReader.file(out).read().processes()).isNotEmpty();
  }
}
