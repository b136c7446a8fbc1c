package io.faultline.admin.advise;

import static io.faultline.app.Typed.typed;
import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.admin.advise.CgroupKnob.File;
import io.faultline.config.CaptureExperiment;
import io.faultline.config.ExperimentReader;
import io.faultline.study.capture.Change;
import io.faultline.study.output.ShellScript;
import io.faultline.study.runs.Runner;
import io.faultline.trace.Capture;
import io.faultline.trace.CaptureWriter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tukaani.xz.XZInputStream;

/** No script takes memory away unless the pages fit. They run on a {@link FakeMachine}. */
@DisabledOnOs(OS.WINDOWS)
@Tag("integration")
class RoomGuardTest {

  private static final String FLAG = "sys/block/sda/queue/rotational";
  private static final String API = "sys/fs/cgroup/system.slice/api.service/memory.";
  private static final String TOO_MANY = "too many pages";

  @TempDir private Path directory;
  private FakeMachine machine;

  @BeforeEach
  void makeUpAMachine(@TempDir Path root) throws IOException {
    machine = FakeMachine.in(root).with(FLAG, "1");
  }

  private static List<String> script(String command) {
    return List.of(ShellScript.of("0", List.of(command), ""));
  }

  private static String bytes(String mib) {
    return mib.equals("max") ? mib : String.valueOf(Long.parseLong(mib) << 20);
  }

  /** The machine has 1024 MiB available. */
  private void swapHolds(long mib) throws IOException {
    machine.with(
        "proc/swaps", FakeMachine.SWAPS + "/dev/sda2 partition 8388604 %s 7".formatted(mib << 10));
  }

  private void apiHas(long anonymous, long cache, long swapped, String max) throws IOException {
    machine
        .with(API + "current", String.valueOf((anonymous + cache) << 20))
        .with(
            API + "stat",
            "anon %s\nactive_file 0\ninactive_file %s".formatted(anonymous << 20, cache << 20))
        .with(API + "swap.current", String.valueOf(swapped << 20))
        .with(API + "max", bytes(max))
        .with(API + "high", "max")
        .with(API + "swap.max", "max");
  }

  private void expect(boolean fits, List<String> script) throws Exception {
    Map<String, String> before = machine.state();
    if (fits) {
      machine.run(script);
    } else {
      assertThat(machine.refuses(script)).contains(TOO_MANY);
      assertThat(machine.state()).isEqualTo(before);
    }
  }

  @Test
  void theOnlySwapoffFollowsTheGuard() {
    assertThat(ShellScript.FUNCTIONS.values())
        .filteredOn(code -> code.replaceAll("(?m)^ *#.*", "").contains("swapoff"))
        .singleElement()
        .asString()
        .containsSubsequence("need_room_for", "swapoff");
  }

  @ParameterizedTest
  @CsvSource({
    "512, 0, 0, 0, max, true",
    "513, 0, 0, 0, max, false",
    "100, 150, 0, 100, 256, false",
    "100, 100, 156, 100, 256, true",
    "10, 150, 0, 100, 256, true",
    "100, 256, 0, 0, 256, true"
  })
  void swapoffNeedsRoomInTheMachineAndInEachCgroup(
      long used, long anonymous, long cache, long swapped, String max, boolean fits)
      throws Exception {
    swapHolds(used);
    apiHas(anonymous, cache, swapped, max);

    expect(fits, script("turn_off /dev/sda2"));
    assertThat(machine.read("calls").contains("swapoff")).isEqualTo(fits);
  }

  @ParameterizedTest
  @CsvSource({"total_swap 104857600, false", "total_swap 0, true", "'', false"})
  void aCgroupOfVersionOneCountsTooAndUnknownSwapIsNotZero(String swap, boolean fits)
      throws Exception {
    swapHolds(100);
    machine
        .with("sys/fs/cgroup/memory/a/memory.stat", swap)
        .with("sys/fs/cgroup/memory/a/memory.usage_in_bytes", bytes("200"))
        .with("sys/fs/cgroup/memory/a/memory.limit_in_bytes", bytes("256"));

    expect(fits, script("turn_off /dev/sda2"));
  }

  @Test
  void unknownAvailableMemoryIsNoRoom() throws Exception {
    swapHolds(1);
    machine.with("proc/meminfo", "MemTotal: 8388608 kB");

    expect(false, script("turn_off /dev/sda2"));
  }

  /** The commands that give a limit to a service, which has this key in a snapshot. */
  private static Commands limit(File file, String key, String value) {
    ExperimentReader reader =
        ExperimentReader.text(
            "snapshot",
            """
            machine.memory = 1GiB
            devices.d.model = cloud-disk
            swap.d { device = d, size = 1GiB }
            processes.p { vmas.v.pages = 1, tasks.t { vma = v, pattern = sequential } }
            groups.api { %s }
            observed.cgroups.api = /system.slice/api.service
            """
                .formatted(key));
    Trials trials = new Trials(reader, new Runner(), Goal.FASTEST, Host.of(reader));
    Map<Knob, String> turned =
        Map.of(new CgroupKnob(file, "api", List.of(), new Units(trials.stated, Map.of())), value);
    return Commands.of(turned, trials.stated, trials.experiment(turned), trials.host);
  }

  @ParameterizedTest
  @CsvSource({"200, 300, true", "300, 0, false"})
  void undoLowersMemoryMaxOnlyIfTheServiceFits(long anonymous, long cache, boolean fits)
      throws Exception {
    Commands commands = limit(File.MAX, "memory-max = 256MiB", "50%");
    machine.run(commands.tryNow());
    machine.run(commands.persist());
    apiHas(anonymous, cache, 0, "512");

    expect(fits, commands.undo());
  }

  @ParameterizedTest
  @CsvSource({"20, true", "100, false"})
  void undoTakesSwapFromAServiceOnlyIfItsPagesFit(long swapped, boolean fits) throws Exception {
    Commands commands = limit(File.SWAP_MAX, "swap-max = 0", "max");
    machine.run(commands.tryNow());
    apiHas(200, 0, swapped, "256");

    expect(fits, commands.undo());
  }

  @ParameterizedTest
  @CsvSource({"1048576, true", "0, false"})
  void memoryHighIsLoweredOnlyIfSwapTakesTheRest(long freeSwapKib, boolean fits) throws Exception {
    Commands commands = limit(File.HIGH, "", "25%");
    machine.with("proc/meminfo", "MemAvailable: 1048576 kB\nSwapFree: " + freeSwapKib + " kB");
    apiHas(400, 0, 0, "max");

    expect(fits, commands.persist());
    expect(fits, commands.tryNow());
  }

  private Change clearingFlag(String... facts) {
    CaptureWriter writer =
        new CaptureWriter()
            .fact("area.0", "rotational=1 path=/dev/sda2 disk=sda priority=7 used=25600");
    for (String fact : facts) {
      writer.fact(fact.split("=", -1)[0], fact.split("=", -1)[1]);
    }
    IntStream.range(1, 33).forEach(i -> writer.anon(1, i, i, i));
    Capture capture = writer.read(directory);
    return Change.candidates(capture, new CaptureExperiment(capture).asCaptured().read()).stream()
        .filter(each -> each.keys().get(0).contains("rotational") && each.pageCluster() == 5)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void theScriptsOfACaptureCheckTheRoomInBothDirections() throws Exception {
    Change change = clearingFlag();
    swapHolds(600);
    expect(false, List.of(change.script()));

    swapHolds(100);
    machine.run(List.of(change.script()));
    machine.run(List.of(change.script()));
    assertThat(machine.read("calls"))
        .containsOnlyOnce("swapoff")
        .containsSubsequence("swapoff /dev/sda2", "swapon -p 7 /dev/sda2", "page-cluster=5");
    assertThat(machine.read(FLAG)).isEqualTo("0");

    swapHolds(600);
    assertThat(machine.refuses(List.of(change.undoScript()))).contains(TOO_MANY);
    assertThat(machine.read("calls")).containsOnlyOnce("swapoff");

    swapHolds(100);
    machine.run(List.of(change.undoScript()));
    assertThat(machine.read(FLAG)).isEqualTo("1");
    assertThat(machine.read("proc/swaps")).contains("/dev/sda2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "exit 1",
        "kill -INT $$",
        "head -n 1 proc/swaps >swaps; mv swaps proc/swaps; rm " + FLAG + "; mkdir " + FLAG
      })
  void aFailureAtSwapoffStopsTheScriptAndLeavesSwapOn(String swapoff) throws Exception {
    machine.program("swapoff", swapoff);

    assertThat(machine.refuses(List.of(clearingFlag().script()))).contains("has stopped");
    assertThat(machine.read("proc/swaps")).contains("/dev/sda2");
    assertThat(machine.read("calls")).doesNotContain("sysctl");
  }

  @Test
  void theScriptOfACaptureRefusesAnotherMachine() throws Exception {
    List<String> script = List.of(clearingFlag().script());

    assertThat(machine.without(FLAG).refuses(script)).contains("missing or read-only");
    assertThat(machine.with("proc/swaps", FakeMachine.SWAPS).refuses(script)).contains("is not in");
    assertThat(machine.read("calls")).isBlank();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "before.meminfo.MemAvailable=153600",
        "before.memory.max=134217728 before.memory.stat.anon=104857600 before.memory.swap.current=52428800"
      })
  void aCaptureWithoutRoomGetsFilesForTheNextBoot(String facts) throws Exception {
    Change change = clearingFlag(facts.split(" ", -1));
    Map<String, String> before = machine.state();

    machine.run(List.of(change.script()));
    assertThat(machine.read("etc/udev/rules.d/90-faultline-sda.rules"))
        .isEqualTo("ACTION!=\"remove\", KERNEL==\"sda\", ATTR{queue/rotational}=\"0\"");
    assertThat(machine.read("etc/sysctl.d/zz-faultline-page-cluster.conf"))
        .isEqualTo("vm.page-cluster = 5");
    machine.run(List.of(change.undoScript()));
    assertThat(machine.state()).isEqualTo(before);
    assertThat(machine.read("calls")).isBlank();
  }

  @Test
  void adviseWritesNoSwapoffForARealCaptureThatIsShortOfMemory() throws IOException {
    Path tight = directory.resolve("tight.capture");
    try (InputStream in =
        new XZInputStream(
            Files.newInputStream(Path.of("src/test/resources/captures/busy/virtio.capture")))) {
      Files.writeString(
          tight,
          new String(in.readAllBytes(), StandardCharsets.UTF_8)
              .replaceFirst(
                  "(?m)^# kernel:.*",
                  "$0\n# before.meminfo.MemTotal: 262144\n# before.meminfo.MemAvailable: 8192"));
    }
    Path out = directory.resolve("advice");

    assertThat(typed("advise", tight.toString(), "--out", out.toString()).out())
        .contains("a udev rule and a reboot", "36.5 MiB", "only 8 MiB");
    assertThat(out.resolve("try.sh")).doesNotExist();
    assertThat(out.resolve("persist.sh")).content().contains("/etc/udev/rules.d/");
    for (String name : List.of("persist.sh", "undo.sh")) {
      assertThat(Files.readString(out.resolve(name)).replaceAll("(?m)^#.*", ""))
          .doesNotContain("swapoff");
    }
  }

  @ParameterizedTest
  @CsvSource({"max, true", "64, true", "63, false"})
  void aSmallCgroupStopsAChangeThatCouldKillIt(String max, boolean passes) throws Exception {
    apiHas(1, 0, 0, max);
    List<String> check = script("need_no_small_cgroup 64");

    assertThat(passes ? machine.run(check) : machine.refuses(check))
        .matches(passes ? "" : "(?s).*below 64 MiB.*");
  }

  @ParameterizedTest
  @CsvSource({"6.9.1, true", "6.15.11-rpi, true", "6.16-rc1, false", "7.0.0-3-amd64, false"})
  void aNewerKernelStopsAChangeThatCouldKillThere(String release, boolean passes) throws Exception {
    machine.with("proc/sys/kernel/osrelease", release);
    List<String> check = script("need_linux_before 6 16");

    assertThat(passes ? machine.run(check) : machine.refuses(check))
        .matches(passes ? "" : "(?s).*Since Linux 6.16.*");
  }
}
