package io.faultline.admin.advise;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.admin.diagnosis.Note;
import io.faultline.config.ExperimentReader;
import io.faultline.study.runs.Runner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The commands for root, run on made-up machines. */
@DisabledOnOs(OS.WINDOWS)
class CommandsTest {

  private static final Map<Knob, String> ZRAM = Map.of(MachineKnob.COMPRESSION, "zram with lz4");

  private FakeMachine machine;

  @BeforeEach
  void makeUpAMachine(@TempDir Path root) throws IOException {
    machine = FakeMachine.in(root);
  }

  private static Trials unseen() {
    return new Trials(
        ExperimentReader.of("zram-or-zswap"), new Runner(), Goal.FASTEST, Host.UNKNOWN);
  }

  private static Commands commands(Trials trials, Map<Knob, String> turned) {
    return Commands.of(turned, trials.stated, trials.experiment(turned), trials.host);
  }

  @Tag("integration")
  @Test
  void everyChangeIsTriedPersistedAndUndoneToTheReadersOwnValues() throws Exception {
    machine
        .with(FakeMachine.ZSWAP + "zpool", "zbud")
        .with(FakeMachine.ZSWAP + "shrinker_enabled", "Y");
    Commands commands =
        commands(
            unseen(),
            Map.of(
                MachineKnob.COMPRESSION, "zswap with zstd",
                MachineKnob.SIZE, "35",
                MachineKnob.LRU, "classic",
                MachineKnob.PAGE_CLUSTER, "0",
                MachineKnob.VMA_READAHEAD, "false",
                MachineKnob.SWAPPINESS, "180",
                MachineKnob.SCALE_FACTOR, "125"));
    Map<String, String> before = machine.state();

    assertThat(machine.run(commands.tryNow())).isEmpty();
    machine.run(commands.tryNow()); // a second attempt must not save the new values
    Map<String, String> tried = machine.state();
    assertThat(tried)
        .containsEntry("proc/sys/vm/swappiness", "180")
        .containsEntry(FakeMachine.LRU_GEN, "n")
        .containsEntry(FakeMachine.ZSWAP + "zpool", "zsmalloc")
        .containsEntry(FakeMachine.ZSWAP + "shrinker_enabled", "N")
        .containsEntry(FakeMachine.ZSWAP + "compressor", "zstd")
        .containsEntry(FakeMachine.ZSWAP + "max_pool_percent", "35")
        .containsEntry(FakeMachine.ZSWAP + "enabled", "Y");

    assertThat(machine.run(commands.persist())).isEmpty();
    Map<String, String> persisted = machine.state();
    assertThat(persisted).containsAllEntriesOf(tried);
    persisted.keySet().removeAll(tried.keySet());
    assertThat(persisted.remove("etc/tmpfiles.d/.faultline")).as("marks a new directory").isEmpty();
    assertThat(persisted.keySet())
        .allMatch(file -> file.matches("etc/(sysctl.d/zz|tmpfiles.d/00)-faultline-.*\\.conf"));
    tried.entrySet().removeAll(before.entrySet());
    assertThat(String.join("\n", persisted.values()).lines())
        .containsExactlyInAnyOrderElementsOf(
            tried.entrySet().stream()
                .map(
                    file ->
                        file.getKey().startsWith("proc")
                            ? file.getKey().replace("proc/sys/vm/", "vm.") + " = " + file.getValue()
                            : "w ./" + file.getKey() + " - - - - " + file.getValue())
                .toList());

    assertThat(machine.run(commands.undo())).isEmpty();
    assertThat(machine.state()).isEqualTo(before);
    assertThat(machine.run(commands.undo())).isEmpty();
    assertThat(machine.state()).isEqualTo(before);
  }

  @Tag("integration")
  @Test
  void undoLeavesWhatAnEarlierRecommendationHasSet() throws Exception {
    String file = "etc/sysctl.d/zz-faultline-swappiness.conf";
    Commands first = commands(unseen(), Map.of(MachineKnob.SWAPPINESS, "100"));
    Commands second = commands(unseen(), Map.of(MachineKnob.SWAPPINESS, "180"));
    Map<String, String> before = machine.state();
    machine.run(first.tryNow());
    machine.run(first.persist());
    Map<String, String> between = machine.state();

    machine.run(second.tryNow());
    assertThat(machine.refuses(first.undo())).contains("tried after this one");
    machine.run(second.undo());
    assertThat(machine.state()).isEqualTo(between);
    machine.run(second.persist());
    assertThat(machine.read(file)).endsWith("180");
    assertThat(machine.refuses(first.undo())).contains("Undo that one first");
    machine.run(second.undo());
    assertThat(machine.state()).isEqualTo(between);
    machine.run(first.undo());
    assertThat(machine.state()).isEqualTo(before);
  }

  @Test
  void zramIsNotGivenUpForZswapWithoutADriveBehindIt() throws Exception {
    Map<Knob, String> zswap = Map.of(MachineKnob.COMPRESSION, "zswap with lz4");
    Commands commands = commands(machine.withZram(0, 0).trials(), zswap);
    Map<String, String> before =
        machine.with("proc/swaps", FakeMachine.SWAPS).withZram(0, 0).state();
    assertThat(machine.refuses(commands.tryNow())).contains("needs swap on a drive");
    assertThat(machine.refuses(commands.persist())).contains("needs swap on a drive");
    assertThat(machine.refuses(commands(unseen(), zswap).tryNow()))
        .contains("without swap on zram");
    assertThat(machine.state()).isEqualTo(before);
  }

  @Test
  void aFolioSizeIsRestoredToTheWordInBrackets() throws Exception {
    String file = FolioKnob.RECORDED.file();
    machine.with(file, "always [inherit] madvise never");
    Commands commands = commands(unseen(), Map.of(FolioKnob.RECORDED, "always"));

    assertThat(machine.run(commands.tryNow())).isEmpty();
    assertThat(machine.run(commands.persist())).isEmpty();
    assertThat(machine.state())
        .containsEntry(file, "always")
        .containsEntry(
            "etc/tmpfiles.d/00-faultline-hugepages-64kB.conf", "w ./" + file + " - - - - always");
    assertThat(commands.introduction()).contains("free block", "anon_fault_fallback");

    assertThat(machine.run(commands.undo())).isEmpty();
    assertThat(machine.read(file)).isEqualTo("inherit");
    assertThat(machine.state().keySet()).noneMatch(name -> name.contains("faultline"));
  }

  @Tag("integration")
  @Test
  void zramIsSizedByTheReadersMemoryAndNeverLeftBehindZswap() throws Exception {
    machine.with(FakeMachine.ZSWAP + "enabled", "Y");
    Commands commands = commands(unseen(), ZRAM);
    Map<String, String> before = machine.state();
    assertThat(commands.introduction())
        .contains("has not looked at your machine", "Restart the processes", "no memory limit")
        .doesNotContain("failSwapOn");

    assertThat(machine.run(commands.tryNow())).isEmpty();
    assertThat(machine.run(commands.tryNow())).isEmpty();
    assertThat(machine.read("calls")).containsOnlyOnce("swapon --priority 32767 /dev/zram7");
    assertThat(machine.read("sys/block/zram7/disksize")).isEqualTo("8388608K");
    assertThat(machine.read(FakeMachine.ZSWAP + "enabled")).isEqualTo("N");

    machine.run(commands.persist());
    assertThat(machine.read("etc/tmpfiles.d/00-faultline-zswap.conf"))
        .endsWith("enabled - - - - N");
    assertThat(machine.read("etc/systemd/zram-generator.conf")).endsWith("1234");

    assertThat(machine.run(commands.undo())).isEmpty();
    assertThat(machine.state()).isEqualTo(before);
  }

  @Test
  void aKernelWithoutZswapCanTryZram() throws Exception {
    machine.without(FakeMachine.ZSWAP + "enabled");
    assertThat(machine.run(commands(unseen(), ZRAM).tryNow())).isEmpty();
    assertThat(machine.state()).doesNotContainKey(FakeMachine.ZSWAP + "enabled");
  }

  @Test
  void aMissingCompressorAddsNoSwap() throws Exception {
    machine
        .with("sys/block/zram7/comp_algorithm", "[zstd]")
        .with(FakeMachine.ZSWAP + "enabled", "Y");
    assertThat(machine.refuses(commands(unseen(), ZRAM).tryNow())).contains("lacks lz4");
    assertThat(machine.read(FakeMachine.ZSWAP + "enabled")).as("a later command").isEqualTo("Y");
    assertThat(machine.read("calls")).doesNotContain("mkswap", "swapon");
  }

  @Test
  void theSizeIsWrittenForOldAndNewGenerators() throws Exception {
    machine.run(
        commands(
                unseen(),
                Map.of(MachineKnob.COMPRESSION, "zram with zstd", MachineKnob.SIZE, "150"))
            .persist());
    assertThat(machine.read(ZramChange.DROP_IN).lines())
        .contains("zram-size = ram * 1.5", "zram-fraction = 1.5", "max-zram-size = none");
  }

  @Tag("integration")
  @Test
  void aFullZramIsNeverEmptied() throws Exception {
    machine.withZram(0, 2_000_000);
    Commands other = commands(machine.trials(), ZRAM);
    Commands none = commands(machine.trials(), Map.of(MachineKnob.COMPRESSION, MachineKnob.NONE));
    assertThat(other.introduction()).contains("in use and holds 1.91 GiB", "reboot");
    assertThat(none.introduction()).contains("in use and holds 1.91 GiB");

    assertThat(machine.refuses(other.tryNow())).contains("Use step 2 and reboot");
    machine.run(other.persist());
    assertThat(machine.refuses(none.tryNow())).contains("Use step 2 and reboot");
    machine.run(none.persist());
    assertThat(machine.read("calls")).doesNotContain("swapoff /dev/zram0", "restart", "reset");
    assertThat(machine.read(ZramChange.DROP_IN)).isEqualTo("[zram0]\nhost-memory-limit = 0");
  }

  @Test
  void undoLeavesATrialDeviceThatHasFilledUp() throws Exception {
    Commands commands = commands(unseen(), ZRAM);
    machine.run(commands.tryNow());
    machine.with("proc/swaps", FakeMachine.SWAPS + "/dev/zram7 partition 8388604 6000000 32767");
    assertThat(machine.refuses(commands.undo())).contains("Reboot instead");
    assertThat(machine.read("calls")).doesNotContain("swapoff");
  }

  @Tag("integration")
  @Test
  void aNearlyEmptyZramIsSwappedOffAfterACheckAndComesBack() throws Exception {
    machine.withZram(0, 100);
    Commands commands =
        commands(machine.trials(), Map.of(MachineKnob.COMPRESSION, "zswap with lz4"));
    assertThat(commands.steps().text())
        .containsSubsequence("# Pages must fit", "turn_off \"$area\"", "swapoff \"$1\"");
    machine.run(commands.tryNow());
    assertThat(machine.read("proc/swaps")).doesNotContain("zram");
    machine.run(commands.undo());
    assertThat(machine.read("calls")).endsWith("swapon --priority 100 /dev/zram0");
  }

  @Test
  void nothingIsPersistedWhileZram0BelongsToSomethingElse() throws Exception {
    Commands commands = commands(unseen(), ZRAM);
    machine.without(FakeMachine.GENERATOR);
    assertThat(machine.refuses(commands.persist())).contains("Install zram-generator");
    machine.with("proc/mounts", "/dev/zram0 /var/log ext4 rw 0 0");
    assertThat(machine.refuses(commands.persist())).contains("zram0 holds a file system");
    machine.with("units", "zramswap.service enabled");
    assertThat(machine.refuses(commands.persist())).contains("zramswap.service", "manages zram");
    machine.with("timeout-list-unit-files", "");
    assertThat(machine.refuses(commands.persist())).contains("systemd has not answered");
    assertThat(machine.state().keySet()).noneMatch(file -> file.contains("faultline"));
  }

  @Test
  void aZramThatHoldsAFileSystemIsPassedOver() throws Exception {
    machine.with("sys/block/zram0/disksize", "52428800");
    machine.run(commands(machine.trials(), ZRAM).persist());
    assertThat(machine.read(ZramChange.DROP_IN)).startsWith("[zram1]").doesNotContain("zram0");
  }

  @Test
  void allZramDevicesAreReplacedAndAForeignOneIsNamed() throws Exception {
    machine.withZram(0, 0).withZram(1, 0).without("run/systemd/generator/dev-zram1.swap");
    Commands commands = commands(machine.trials(), ZRAM);
    assertThat(commands.introduction()).contains("zram-generator did not set up zram1.");
    machine.run(commands.persist());
    assertThat(machine.read(ZramChange.DROP_IN))
        .contains("zram-size = ram * 0.5\n")
        .endsWith("[zram1]\nhost-memory-limit = 0");
  }

  @Tag("integration")
  @Test
  void aChangeOfSizeKeepsTheCompressorAndTheLimit() throws Exception {
    machine
        .withZram(0, 0)
        .with("sys/block/zram0/comp_algorithm", "lzo lz4 [deflate]")
        .with("sys/block/zram0/mm_stat", "0 0 0 1073741824 0 0 0 0");
    Trials trials = machine.trials();
    Commands commands = commands(trials, Map.of(MachineKnob.SIZE, "50"));
    machine.run(commands.tryNow());
    machine.run(commands.persist());
    assertThat(machine.read("sys/block/zram7/comp_algorithm")).isEqualTo("deflate");
    assertThat(machine.read("sys/block/zram7/disksize")).isEqualTo("4194304K");
    assertThat(machine.read("calls"))
        .containsSubsequence("swapon --priority 32767", "swapoff /dev/zram0");
    assertThat(machine.read("sys/block/zram7/mem_limit")).isEqualTo("1048576K");
    assertThat(machine.read(ZramChange.DROP_IN))
        .contains("compression-algorithm = deflate", "zram-resident-limit = ram * 0.125");
    assertThat(MachineKnob.zramLimitPages(trials.experiment(ZRAM))).isEqualTo(262_144);
  }

  @Test
  void aChangeOfZswapsSizeKeepsItsCompressor() throws Exception {
    machine.with(FakeMachine.ZSWAP + "enabled", "Y");
    machine.run(commands(machine.trials(), Map.of(MachineKnob.SIZE, "35")).tryNow());
    assertThat(machine.state())
        .containsEntry(FakeMachine.ZSWAP + "compressor", "842")
        .containsEntry(FakeMachine.ZSWAP + "max_pool_percent", "35");
  }

  @Test
  void aScaledDownCopyOfThisMachineKeepsTheRealShareOfZram() throws Exception {
    machine.withZram(0, 0);
    machine.run(commands(machine.trials("machine.memory=512MiB"), ZRAM).persist());
    assertThat(machine.read(ZramChange.DROP_IN)).contains("zram-size = ram * 0.25\n");
  }

  @Test
  void aKubernetesNodeIsWarnedBeforeItGetsItsFirstSwap() throws IOException {
    machine.with("proc/swaps", FakeMachine.SWAPS);
    assertThat(commands(machine.trials(), ZRAM).introduction()).doesNotContain("failSwapOn");
    machine.with("var/lib/kubelet/config.yaml", "");
    assertThat(commands(machine.trials(), ZRAM).introduction())
        .contains("for root on this machine", "failSwapOn");
  }

  @Test
  void minFreeKbytesIsTriedOnlyOnThisMachineAtItsFullSize() {
    assertThat(unseen().values(MachineKnob.MIN_FREE, Map.of())).isEmpty();
    assertThat(machine.trials("machine.memory=512MiB").values(MachineKnob.MIN_FREE, Map.of()))
        .isEmpty();
    assertThat(machine.trials().values(MachineKnob.MIN_FREE, Map.of()))
        .containsExactly("67584", "135168", "270336");
  }

  @Test
  void whatTheKernelLacksIsNotTried() throws IOException {
    machine
        .without(FakeMachine.ZSWAP + "enabled")
        .without(FakeMachine.LRU_GEN)
        .with("sys/block/zram0/comp_algorithm", "[lz4] lz4hc zstd");
    Trials trials = machine.trials();
    assertThat(trials.values(MachineKnob.COMPRESSION, Map.of()))
        .containsExactly("none", "zram with lz4", "zram with zstd");
    assertThat(trials.values(MachineKnob.LRU, Map.of())).isEmpty();
    assertThat(trials.host.notes(trials.stated))
        .singleElement()
        .asString()
        .contains("MGLRU", "zswap");
  }

  @Test
  void theKernelConfigurationNamesTheCompressorsOfAModuleThatIsNotLoaded() throws IOException {
    machine
        .without("sys/block/zram0/comp_algorithm")
        .without("sys/block/zram7/comp_algorithm")
        .with(
            "boot/config-6.12.1", "CONFIG_ZRAM=m\nCONFIG_ZRAM_BACKEND_ZSTD=y\nCONFIG_CRYPTO_LZO=y");
    assertThat(machine.trials().values(MachineKnob.COMPRESSION, Map.of()))
        .containsExactly("none", "zram with zstd", "zswap with lzo-rle");
    machine.with("boot/config-6.12.1", "# CONFIG_ZRAM is not set");
    assertThat(machine.trials().values(MachineKnob.COMPRESSION, Map.of())).containsExactly("none");
  }

  @Test
  void aCompressorWithoutAModelIsNamed() throws IOException {
    machine.withZram(0, 0);
    assertThat(MachineKnob.COMPRESSION.in(machine.trials().stated)).isEqualTo("zram with lzo-rle");
    machine.with("sys/block/zram0/comp_algorithm", "lzo lzo-rle lz4 [lz4hc] zstd");
    Trials trials = machine.trials();
    assertThat(trials.host.notes(trials.stated))
        .extracting(Note::text)
        .containsExactly(
            "Faultline has no model of the compressor lz4hc. It emulated lz4 instead.");
  }
}
