package io.faultline.admin.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.actors.machine.Machine;
import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.DeviceSpec;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.FolioSpec;
import io.faultline.config.Lru;
import io.faultline.config.Observed;
import io.faultline.config.ProcessSpec;
import io.faultline.config.QueueSpec;
import io.faultline.config.Release;
import io.faultline.config.SwapAreaSpec;
import io.faultline.config.TaskSpec;
import io.faultline.config.VmaSpec;
import io.faultline.config.ZswapSpec;
import io.faultline.config.scaling.Scaling;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots of the constructed machines in src/test/resources/machines. */
class SnapshotTest {

  private static final int MIB = 256;

  private final Path directory;

  SnapshotTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private Snapshot snapshot(String machine) throws IOException {
    return MachineCopies.of(machine, directory).snapshot();
  }

  private static Experiment read(Snapshot snapshot) {
    return snapshot.reader("snapshot").read();
  }

  private static ProcessSpec process(Experiment experiment, String name) {
    return experiment.processes().stream()
        .filter(process -> process.name().endsWith("-" + name))
        .findFirst()
        .orElseThrow();
  }

  private static List<String> swapModels(Experiment experiment) {
    return experiment.swapAreas().stream()
        .map(area -> experiment.device(area.device()).model().word())
        .toList();
  }

  /** Emulates at about 32 MiB of process memory. */
  private static MachineReport run(Experiment experiment) {
    return new Machine(
            new Scaling(Math.min(1, 32.0 * MIB / (double) pages(experiment))).of(experiment))
        .run();
  }

  private static long pages(Experiment experiment) {
    return experiment.processes().stream()
        .flatMap(process -> process.vmas().stream())
        .mapToLong(VmaSpec::pages)
        .sum();
  }

  private static double perSecond(MachineReport report, VmstatItem item) {
    return 1e9 * (double) report.vmstat().get(item) / (double) report.virtualNanos();
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "container",
        "cloud-vm",
        "board",
        "rhel9",
        "rhel8",
        "ubuntu-laptop",
        "large-pages"
      })
  void everyValueIsMarkedAndTheExperimentRunsWithoutAKill(String machine) throws IOException {
    Snapshot snapshot = snapshot(machine);
    MachineReport report = run(read(snapshot));

    assertThat(snapshot.text().lines().filter(line -> line.matches("[^#]*= [^\\[].*")))
        .isNotEmpty()
        .allMatch(line -> line.matches(".*  # (measured|inferred|assumed): .+"));
    assertThat(report.invariantsHold()).isTrue();
    assertThat(report.killed()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, desktop, at most 16 CPUs",
    "1, 0, server, 2 sockets",
    "0, 1, server, 2 NUMA nodes"
  })
  void aSecondSocketOrNodeMakesAServer(int socket, int node, String model, String reason)
      throws IOException {
    MachineCopies copies = MachineCopies.of("cloud-vm", directory);
    Files.writeString(
        copies.after().resolve("proc/cpuinfo"), "physical id\t: 0\n\nphysical id\t: " + socket);
    Files.createDirectories(copies.after().resolve("sys/devices/system/node/node0"));
    Files.createDirectories(copies.after().resolve("sys/devices/system/node/node" + node));

    assertThat(copies.snapshot().text())
        .containsPattern("machine.cpu.model = " + model + " +# assumed: .*" + reason);
  }

  @Tag("integration")
  @Test
  void aSwappingProcessSwapsAtItsRateBecauseItsLimitIsTooSmall() throws IOException {
    ExperimentReader reader = snapshot("cloud-vm").reader("vm");
    Observed observed = reader.observed().orElseThrow();

    assertThat(perSecond(run(reader.read()), VmstatItem.PGMAJFAULT))
        .isCloseTo((double) observed.pgmajfault() / observed.seconds(), withinPercentage(20));
    assertThat(perSecond(run(reader.set("groups.redis.memory-max=1GiB").read()), VmstatItem.PSWPIN))
        .isZero();
  }

  @Tag("integration")
  @Test
  void aRunIsLongEnoughToSwapOutAsInASteadyState() throws IOException {
    MachineReport report = run(read(snapshot("cloud-vm")));

    assertThat(perSecond(report, VmstatItem.PSWPOUT))
        .isGreaterThan(perSecond(report, VmstatItem.PSWPIN) / 2);
  }

  @Test
  void aCloudVmHasItsVolumeItsCgroupsAndItsCounters() throws IOException {
    Snapshot snapshot = snapshot("cloud-vm");
    Experiment experiment = read(snapshot);
    Observed observed = snapshot.reader("vm").observed().orElseThrow();

    assertThat(swapModels(experiment)).containsExactly("cloud-disk");
    assertThat(snapshot.notes()).isEmpty();
    assertThat(experiment.machine().memoryPages()).isEqualTo((1900 - 100) * MIB);
    assertThat(pages(experiment)).isEqualTo((350 + 256) * MIB);
    assertThat(process(experiment, "redis-server").oomScoreAdj()).isEqualTo(-500);
    assertThat(process(experiment, "agent").tasks()).isEmpty();
    assertThat(experiment.render()).contains("memory-low = 32MiB");
    assertThat(observed.pswpin()).isEqualTo(14_100);
    assertThat(observed.pressureSome()).hasValue(84);
    assertThat(observed.cgroups()).containsEntry("redis", "/system.slice/redis.service");
  }

  @Tag("integration")
  @Test
  void aBoardSwapsToItsCardAndItsSweepIsSequential() throws IOException {
    Experiment experiment = read(snapshot("board"));
    MachineReport report = run(experiment);

    assertThat(swapModels(experiment)).containsExactly("sd-card");
    assertThat(experiment.groups()).isEmpty();
    assertThat(process(experiment, "python3").tasks().get(0).pattern().word())
        .isEqualTo("sequential");
    assertThat(perSecond(report, VmstatItem.SWAP_RA_HIT))
        .isGreaterThan(3 * perSecond(report, VmstatItem.PGMAJFAULT));
  }

  @Test
  void aContainerHasItsOwnLimitsAndCounters() throws IOException {
    Snapshot snapshot = snapshot("container");
    Experiment experiment = read(snapshot);

    assertThat(experiment.groups().get(0).memoryMaxPages()).isEqualTo(512 * MIB);
    assertThat(experiment.groups().get(0).limits().swapMaxPages()).isZero();
    assertThat(pages(experiment)).isEqualTo(310 * MIB);
    assertThat(snapshot.reader("c").observed().orElseThrow().pswpin()).isZero();
    assertThat(snapshot.notes())
        .anyMatch(note -> note.startsWith("The drive of /swapfile is a guess"))
        .anyMatch(note -> note.startsWith("This is a container."));
  }

  @Test
  void theTypeOfASwapAreaComesFromProcSwaps() throws IOException {
    Snapshot board = snapshot("board");
    assertThat(read(board).swapAreas()).extracting(SwapAreaSpec::isFile).containsExactly(true);

    ThisMachine machine = new ThisMachine(board.files());
    Experiment work = read(board);
    assertThat(machine.settings(work))
        .anyMatch(line -> line.matches("swap.host0.type\\W+file\\W*"));
    Files.writeString(board.files().root().resolve("proc/swaps"), "/dev/sda2 partition 1020 0 -2");
    assertThat(machine.settings(work))
        .anyMatch(line -> line.matches("swap.host0.type\\W+partition\\W*"));
  }

  @Test
  void anotherWorkloadGetsOnlyWhatTheContainerMayUse() throws IOException {
    ThisMachine machine = new ThisMachine(snapshot("container").files());
    ExperimentReader reader = ExperimentReader.of("zram-or-zswap");
    for (String setting : machine.settings(reader.read())) {
      reader = reader.set(setting);
    }

    assertThat(reader.read().machine().memoryPages()).isEqualTo(512 * MIB);
    assertThat(reader.read().swapAreas()).isEmpty();
    assertThat(machine.notes()).anyMatch(note -> note.contains("512 MiB"));
  }

  @Test
  void backportedMglruOutranksTheVersionAndPrioritiesOutrankTheListing() throws IOException {
    Snapshot snapshot = snapshot("rhel9");
    Experiment experiment = read(snapshot);

    assertThat(experiment.machine().lru()).isEqualTo(Lru.MULTI_GENERATION);
    assertThat(snapshot.notes())
        .contains("Linux 5.14 on this machine has MGLRU, so it is emulated as 6.1.");
    assertThat(swapModels(experiment)).containsExactly("nvme", "hard-disk");
  }

  @Test
  void smallerFolioSizesAreCopiedAndHugePagesGetANote() throws IOException {
    MachineCopies copies = MachineCopies.of("rhel9", directory);
    assertThat(read(copies.snapshot()).machine().folios()).isEqualTo(FolioSpec.NONE);
    assertThat(copies.snapshot().notes()).anyMatch(note -> note.contains("2048kB = always"));

    for (Path root : List.of(copies.before(), copies.after())) {
      Path thp = root.resolve("sys/kernel/mm/transparent_hugepage");
      Files.writeString(thp.resolve("defrag"), "always defer [defer+madvise] madvise never\n");
      for (String each :
          List.of("16kB [madvise]", "32kB [never]", "64kB [inherit]", "2048kB [never]")) {
        String[] parts = each.split(" ", -1);
        Path size = Files.createDirectory(thp.resolve("hugepages-" + parts[0]));
        Files.writeString(size.resolve("enabled"), "always " + parts[1]);
      }
      Files.writeString(root.resolve("proc/vmstat"), "pswpin 0\nzswpout 70\n");
    }
    Snapshot snapshot = copies.snapshot();
    assertThat(read(snapshot).machine().folios())
        .isEqualTo(new FolioSpec(16, 4, FolioSpec.Setting.MADVISE, 1, false));
    assertThat(snapshot.notes())
        .anyMatch(note -> note.startsWith("Large folios of 64kB are emulated"))
        .noneMatch(note -> note.contains("2048kB"));
  }

  @Test
  void anExitAndAnUnreadableFileGiveNotesAndAllMemoryIsCountedOnce() throws IOException {
    Snapshot snapshot = snapshot("rhel9");

    assertThat(snapshot.notes())
        .contains("The process dnf (PID 1400) exited during the snapshot and is left out.")
        .anyMatch(note -> note.startsWith("Cannot read smaps of java (PID 1300)."));
    assertThat(pages(read(snapshot))).isEqualTo((1300 + 512) * MIB);
    assertThat(process(read(snapshot), "java").tasks()).hasSize(3);
  }

  @Test
  void aHighSwappinessOutranksTheVersionAndCgroupV1HasLimits() throws IOException {
    Snapshot snapshot = snapshot("rhel8");
    Experiment experiment = read(snapshot);

    assertThat(experiment.kernel()).isEqualTo(Release.V5_8);
    assertThat(experiment.machine().swappiness()).isEqualTo(150);
    assertThat(experiment.render()).contains("memory-max = 256MiB", "swap-max = 128MiB");
    assertThat(snapshot.notes()).anyMatch(note -> note.matches(".* is a guess.* of 400us.*"));
    assertThat(process(experiment, "search").tasks().get(0).phases())
        .anyMatch(phase -> phase.work().target() == TaskSpec.Target.MAPPED_FILE);
  }

  @Test
  void aLaptopKeepsItsZswapAndDoesNotSwap() throws IOException {
    Experiment experiment = read(snapshot("ubuntu-laptop"));

    assertThat(experiment.zswap().orElseThrow().zpool()).isEqualTo(ZswapSpec.ZpoolKind.ZBUD);
    assertThat(experiment.render()).contains("shrinker-enabled = true");
    assertThat(swapModels(experiment)).containsExactly("nvme-pcie4");
    assertThat(process(experiment, "firefox").vma("hot").pages()).isEqualTo(900 * MIB);
    assertThat(process(experiment, "cc1plus").vma("new").pages()).isEqualTo(300 * MIB);
    assertThat(run(experiment).vmstat().get(VmstatItem.ZSWPIN)).isZero();
  }

  @Test
  void namesStayText() throws IOException {
    Snapshot snapshot = snapshot("ubuntu-laptop");

    assertThat(process(read(snapshot), "a-x-1").vmas()).hasSize(1);
    assertThat(snapshot.text()).contains("# a) \"?${x}=1 #{ (PID 4100)");
    assertThat(snapshot.reader("l").observed().orElseThrow().cgroups().values())
        .anyMatch(path -> path.endsWith("/app-gnome-firefox\\x2desr-3100.scope"));
  }

  @Test
  void largePagesAreNamedAndDoNotDistortTheCompressionRatio() throws IOException {
    Snapshot snapshot = snapshot("large-pages");
    Experiment experiment = read(snapshot);

    assertThat(experiment.machine().compressionRatio()).isEqualTo(3);
    assertThat(process(experiment, "plasmashell").vma("hot").content().sameFilled()).isEqualTo(0.5);
    assertThat(snapshot.notes()).anyMatch(note -> note.contains("pages of 16 KiB"));
  }

  @Tag("integration")
  @Test
  void anyOneFileButMeminfoMayBeUnreadable() throws IOException {
    MachineCopies copies = MachineCopies.of("board", directory);
    List<Path> files;
    try (Stream<Path> all = Files.walk(copies.after())) {
      files =
          all.filter(Files::isRegularFile)
              .filter(file -> !file.endsWith("meminfo") && !file.endsWith("uptime"))
              .toList();
    }
    for (Path file : files) {
      Path away = Files.move(file, directory.resolve("away"));
      assertThat(read(copies.snapshot()).processes()).as("without %s", file).isNotEmpty();
      Files.move(away, file);
    }
  }

  @Tag("integration")
  @Test
  void workingSetsAreMeasuredOnlyOnRequestAndOnlyOfTheNamedProcess() throws Exception {
    MachineCopies copies = MachineCopies.of("ubuntu-laptop", directory);
    Path root = copies.before();
    Path named = Files.createFile(root.resolve("proc/3100/clear_refs"));
    Path other = Files.createFile(root.resolve("proc/3200/clear_refs"));
    String smaps = Files.readString(root.resolve("proc/3100/smaps"));
    List<Double> pauses = new ArrayList<>();
    // Firefox uses 100 MiB all the time, and reaches 10 MiB more every second.
    Observer observer =
        new Observer(
            new SystemFiles(root),
            seconds -> {
              pauses.add(seconds);
              double now = pauses.stream().mapToDouble(each -> each).sum();
              write(root.resolve("proc/uptime"), (86_400.25 + now) + " 0");
              write(root.resolve("proc/3100/stat"), text(copies.after().resolve("proc/3100/stat")));
              write(
                  root.resolve("proc/3100/smaps"),
                  smaps.replace("921600 kB", Math.round(1024 * (100 + 10 * now)) + " kB"));
            });
    Focus focus = new Focus(List.of(3100L), List.of(), 0);

    Snapshot snapshot = Snapshot.of(observer, 8, focus, true, note -> {});

    assertThat(named).hasContent("1");
    assertThat(other).isEmptyFile();
    assertThat(snapshot.text()).contains("110 MiB in 1 s, 120 MiB in 2 s, 140 MiB in 4 s, 180 MiB");
    assertThat(process(read(snapshot), "firefox").vma("hot").pages()).isEqualTo(100 * MIB);
    assertThat(process(read(snapshot), "firefox").vma("cool").pages()).isEqualTo(1900 * MIB);

    write(named, "");
    assertThat(Snapshot.of(observer, 8, focus, false, note -> {}).text())
        .doesNotContain("Measured working");
    assertThat(named).isEmptyFile();
  }

  private static String text(Path file) {
    return new SystemFiles(file).text("");
  }

  private static void write(Path file, String text) {
    try {
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void theLimitsOfADriveComeFromItsQueue() throws IOException {
    MachineCopies copies = MachineCopies.of("cloud-vm", directory);
    for (Path root : List.of(copies.before(), copies.after())) {
      Path queue = root.resolve("sys/block/nvme0n1/queue");
      Files.writeString(queue.resolve("max_sectors_kb"), "255\n");
      Files.writeString(queue.resolve("max_segments"), "33\n");
      Files.writeString(queue.resolve("write_cache"), "write back\n");
      Files.writeString(queue.resolve("wbt_lat_usec"), "0\n");
      Files.writeString(queue.resolve("read_ahead_kb"), "65536\n");
    }
    Snapshot snapshot = copies.snapshot();

    assertThat(read(snapshot).devices())
        .extracting(DeviceSpec::queue)
        .contains(new QueueSpec(OptionalInt.of(63), 33, true, false));
    assertThat(
            new Drive(snapshot.files(), "nvme0n1", true).readAhead("key").map(each -> each.value()))
        .contains("16MiB");
  }
}
