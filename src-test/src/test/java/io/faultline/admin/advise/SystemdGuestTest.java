package io.faultline.admin.advise;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.admin.advise.CgroupKnob.File;
import io.faultline.config.CaptureExperiment;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.study.capture.Change;
import io.faultline.study.output.ShellScript;
import io.faultline.study.report.ReadaheadHazards;
import io.faultline.study.runs.Runner;
import io.faultline.trace.Capture;
import io.faultline.trace.CaptureWriter;
import io.faultline.validation.record.Setting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The commands that tools/systemd-guest/check runs under real systemd. */
@DisabledOnOs(OS.WINDOWS)
class SystemdGuestTest {

  /** What {@code advise raspberry-pi} recommends. {@link ScenariosCampaignTest} checks that. */
  private static final Map<Knob, String> PI =
      Map.of(
          MachineKnob.COMPRESSION,
          "zswap with zstd",
          new ShrinkerKnob(),
          "false",
          MachineKnob.SIZE,
          "35",
          MachineKnob.SWAPPINESS,
          "180");

  private static final String SNAPSHOT =
      """
      kernel = "6.12"
      machine.memory = 400MiB
      observed.mem-total = 464MiB
      devices.vdb.model = cloud-disk
      swap.vdb { device = vdb, size = 384MiB }
      processes.p { vmas.v.pages = 1, tasks.t { vma = v, pattern = sequential } }
      """;

  @TempDir private Path directory;

  record Case(String name, ExperimentReader reader, Map<Knob, String> turned) {
    Commands commands() {
      Trials trials = new Trials(reader, new Runner(), Goal.FASTEST, Host.of(reader));
      return Commands.of(turned, trials.stated, trials.experiment(turned), trials.host);
    }
  }

  private static String code(Map<String, String> scripts) {
    return (scripts.get("try.sh") + scripts.get("persist.sh") + scripts.get("undo.sh"))
        .replaceAll("(?m)^#.*\n", "");
  }

  /** The scripts of each case, in the order of the file {@code passed}. */
  private Map<String, Map<String, String>> scriptsByCase() throws IOException {
    Map<String, Map<String, String>> all = new TreeMap<>();
    CASES.forEach(each -> all.put(each.name, each.commands().scripts()));
    all.put("rotational", rotational());
    return all;
  }

  /** The advice for a capture of a swap file and a partition, with and without room for them. */
  private Map<String, String> rotational() throws IOException {
    Change now = clearingFlags(1 << 20);
    Change atBoot = clearingFlags(8);
    for (String line :
        List.of(
            "ACTION!=\"remove\", KERNEL==\"vda\", ATTR{queue/rotational}=\"0\"",
            "Wants=dev-vda.device",
            "After=dev-vda.device")) {
      assertThat(Path.of("../docs/capture.md")).content().contains(line);
      assertThat(atBoot.script()).contains(line);
    }
    return Map.of(
        "try.sh", "#!/bin/sh\n" + now.script() + "\n",
        "undo.sh", "#!/bin/sh\n" + now.undoScript() + "\n",
        "persist.sh", "#!/bin/sh\n" + atBoot.script() + "\n");
  }

  private Change clearingFlags(long availableKib) throws IOException {
    CaptureWriter writer =
        new CaptureWriter()
            .fact("kernel", "6.12.57")
            .fact("before.meminfo.MemAvailable", availableKib)
            .fact("area.0", "number=0 rotational=1 used=32 disk=vda path=/swapfile")
            .fact("area.1", "number=1 rotational=1 disk=vdc path=/dev/vdc1");
    for (long page = 1; page <= 64; page++) {
      long area = page % 2;
      writer
          .event(
              2,
              "anon: mm=0x1 start=0x0 end=0x7f0000000000 address=0x%x area=%s offset=%s flags=0x0"
                  .formatted(page << 12, area, page))
          .event(0, "read: entry=0x%x".formatted(area << 58 | page))
          .event(48, "anon_done: result=0x0");
    }
    Capture capture = writer.read(directory);
    Experiment captured = new CaptureExperiment(capture).asCaptured().read();
    // With a larger window, so that the guest also runs the check for small cgroups.
    return Change.candidates(capture, captured).stream()
        .filter(each -> each.keys().get(0).contains("rotational") && each.pageCluster() == 5)
        .map(new ReadaheadHazards(capture.facts(), captured)::guarded)
        .findFirst()
        .orElseThrow();
  }

  private static final List<Case> CASES =
      List.of(capacity(), containers(), desktop(), firstSwap(), raspberryPi(), services());

  static Case raspberryPi() {
    return new Case("raspberry-pi", ExperimentReader.of("raspberry-pi"), PI);
  }

  private static Case firstSwap() {
    return new Case(
        "first-swap",
        ExperimentReader.text(
            "first-swap",
            SNAPSHOT + "swap.vdb.enabled = false, push-out = false, machine.memory = 464MiB"),
        Map.of(MachineKnob.COMPRESSION, "zram with lz4", MachineKnob.SIZE, "50"));
  }

  private static Case capacity() {
    ExperimentReader reader =
        ExperimentReader.text(
            "capacity",
            SNAPSHOT
                + """
                swap.vdb.enabled = false, push-out = false, machine.memory = 464MiB
                groups.api.memory-max = 64MiB
                observed.cgroups.api = /system.slice/api.service
                """);
    return new Case(
        "capacity",
        reader,
        Map.of(
            new CapacityKnob(cgroup(File.MAX, "api", reader), List.of(128L * 256)),
            "128 MiB",
            new CapacityKnob(new SwapSize(), List.of(232L * 256)),
            "232 MiB"));
  }

  private static Knob cgroup(File file, String group, ExperimentReader reader) {
    return new CgroupKnob(file, group, List.of(), new Units(reader.read(), Map.of()));
  }

  private static List<Knob> oomd(ExperimentReader reader) {
    Experiment stated = reader.read();
    return OomdKnob.of(stated.oomd().orElseThrow(), new Units(stated, Map.of()));
  }

  private static Case services() {
    ExperimentReader reader =
        ExperimentReader.text(
            "services",
            SNAPSHOT
                + """
                devices.zram0 { model = zram, compressor = lz4, mem-limit = 100MiB }
                swap.zram0 { device = zram0, size = 232MiB, priority = 32767 }
                groups { system {}, job.parent = system }
                groups.db { parent = system, memory-high = 200MiB, swap-max = 0, ManagedOOMMemoryPressure = kill }
                systemd-oomd.ManagedOOMSwap = kill
                observed.cgroups { system = /system.slice, job = /system.slice/job.scope }
                observed.cgroups.db = "/system.slice/my\\\\x2ddb.service"
                """);
    List<Knob> oomd = oomd(reader);
    return new Case(
        "services",
        reader,
        Map.of(
            cgroup(File.LOW, "db", reader),
            "25%",
            cgroup(File.HIGH, "db", reader),
            "75%",
            cgroup(File.SWAP_MAX, "db", reader),
            "max",
            cgroup(File.HIGH, "job", reader),
            "50%",
            oomd.get(0),
            "30%",
            oomd.get(1),
            "10s",
            oomd.get(2),
            "75%",
            new SwapSize(),
            "150%",
            MachineKnob.COMPRESSION,
            "zram with zstd",
            MachineKnob.SIZE,
            "25"));
  }

  private static Case desktop() {
    ExperimentReader reader =
        Setting.apply(
            ExperimentReader.of("desktop-and-leak"),
            "groups.app.ManagedOOMMemoryPressure = kill, devices.z.model = zram, swap.z { device = z, size = 16MiB, priority = 100 }");
    Map<Knob, String> turned = new HashMap<>();
    turned.put(cgroup(File.LOW, "session", reader), "25%");
    turned.put(cgroup(File.HIGH, "app", reader), "50%");
    turned.put(oomd(reader).get(0), "30%");
    turned.put(new SwapSize(), "12.5%");
    turned.put(FolioKnob.RECORDED, "always");
    turned.put(MachineKnob.COMPRESSION, "zswap with zstd");
    turned.put(MachineKnob.SIZE, "35");
    turned.put(MachineKnob.LRU, "classic");
    turned.put(MachineKnob.PAGE_CLUSTER, "0");
    turned.put(MachineKnob.VMA_READAHEAD, "false");
    turned.put(MachineKnob.SWAPPINESS, "180");
    turned.put(MachineKnob.SCALE_FACTOR, "125");
    turned.put(MachineKnob.MIN_FREE, "4096");
    return new Case("desktop", reader, turned);
  }

  private static Case containers() {
    ExperimentReader reader =
        ExperimentReader.text(
            "containers",
            SNAPSHOT
                + """
                groups { web.swap-max = 0, db {}, job {} }
                observed.cgroups {
                  web = /system.slice/docker-aaaaaaaaaaaa.scope
                  db = /machine.slice/libpod-bbbbbbbbbbbb.scope/container
                  job = /libpod_parent/libpod-cccccccccccc
                }
                """);
    return new Case(
        "containers",
        reader,
        Map.of(
            cgroup(File.LOW, "web", reader), "25%",
            cgroup(File.HIGH, "web", reader), "50%",
            cgroup(File.SWAP_MAX, "web", reader), "max",
            cgroup(File.LOW, "db", reader), "25%",
            cgroup(File.HIGH, "db", reader), "75%",
            cgroup(File.HIGH, "job", reader), "50%"));
  }

  /** The guest test and ShellCheck in .ci/run read the scripts that this writes. */
  @Test
  void theScriptsOfEachCaseAreValidShell() throws Exception {
    for (Map.Entry<String, Map<String, String>> each : scriptsByCase().entrySet()) {
      Path share = Files.createDirectories(Path.of("target/systemd-guest", each.getKey()));
      Map<String, String> scripts = each.getValue();
      assertThat(scripts).containsOnlyKeys("try.sh", "persist.sh", "undo.sh");
      for (Map.Entry<String, String> script : scripts.entrySet()) {
        Path file = Files.writeString(share.resolve(script.getKey()), script.getValue());
        assertThat(new ProcessBuilder("sh", "-n", file.toString()).start().waitFor()).isZero();
      }
    }
  }

  @Test
  void theCommandsAreThoseThatLastPassedInTheGuest() throws Exception {
    List<String> current = new ArrayList<>();
    for (Map.Entry<String, Map<String, String>> each : scriptsByCase().entrySet()) {
      byte[] sum =
          MessageDigest.getInstance("SHA-256")
              .digest(code(each.getValue()).getBytes(StandardCharsets.UTF_8));
      current.add(each.getKey() + " " + HexFormat.of().formatHex(sum));
    }
    assertThat(Files.readAllLines(Path.of("../tools/systemd-guest/passed")))
        .as("The commands have changed. Run tools/systemd-guest/check, and commit the file passed.")
        .isEqualTo(current);
  }

  @Test
  void theCasesCoverEveryKindOfChangeExceptThoseOfKubernetes() throws IOException {
    List<Knob> knobs = CASES.stream().flatMap(each -> each.turned.keySet().stream()).toList();
    assertThat(knobs).contains(MachineKnob.values());
    assertThat(Knob.class.getPermittedSubclasses())
        .filteredOn(kind -> knobs.stream().noneMatch(kind::isInstance))
        .containsOnly(KubeletKnob.class, PodKnob.class);
    String code =
        scriptsByCase().values().stream().map(SystemdGuestTest::code).collect(Collectors.joining());
    assertThat(ShellScript.FUNCTIONS.keySet())
        .allMatch(name -> code.contains("\n" + name + "() {"));
  }
}
