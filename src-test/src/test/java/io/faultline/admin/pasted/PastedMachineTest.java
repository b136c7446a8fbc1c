package io.faultline.admin.pasted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.admin.advise.workload.PastedMachine;
import io.faultline.admin.host.ThpFiles;
import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.Presets;
import io.faultline.config.Release;
import io.faultline.config.SwapAreaSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that people paste. In the texts, ~ ends a line. */
class PastedMachineTest {

  private static final String MEMINFO =
      "MemTotal: 16000000 kB~MemFree: 240000 kB~Cached: 2300000 kB~AnonPages: 11800000 kB~"
          + "SwapTotal: 8388604 kB~SwapFree: 5976060 kB~";
  private static final String ZRAMCTL =
      "NAME ALGORITHM DISKSIZE DATA COMPR TOTAL STREAMS MOUNTPOINT~"
          + "/dev/zram0 lzo-rle 8G 2.3G 800M 840M 8 [SWAP]~";
  private static final String GENERATOR =
      "[zram0]~zram-size = ram / 2~compression-algorithm = zstd~";

  @TempDir private Path directory;

  private Path write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text.replace("~", "\n"));
  }

  private PastedMachine paste(Optional<ExperimentReader> workload, String... texts)
      throws IOException {
    List<Path> files = new ArrayList<>();
    for (String text : texts) {
      files.add(write("file" + files.size(), text));
      assertThat(PastedFiles.isPasted(files.get(files.size() - 1).toString())).isTrue();
    }
    return PastedMachine.of(files, workload, workload.isPresent(), List.of());
  }

  private ExperimentReader paste(String... texts) throws IOException {
    return paste(Optional.empty(), texts).reader();
  }

  @ParameterizedTest
  @CsvSource({
    "16, seed=1, desktop",
    "17, seed=1, server",
    "4, machine.cpus=64, server",
    "64, machine.cpu.model=guest, guest"
  })
  void theCpuModelFollowsFromTheCpusUnlessItIsSet(int cpus, String override, String model)
      throws IOException {
    List<Path> files = List.of(write("cpus", "$ nproc~" + cpus + "~" + MEMINFO));
    PastedMachine pasted = PastedMachine.of(files, Optional.empty(), false, List.of(override));

    assertThat(pasted.text(pasted.reader().set(override)))
        .containsPattern(
            "machine.cpu.model = " + model + " +# " + (model.equals("guest") ? "" : "assumed"));
  }

  @Test
  void anExperimentGetsACpuModelOnlyFromHardwareAndOnlyIfItStatesNone() throws IOException {
    ExperimentReader plain = ExperimentReader.preset("mixed");
    ExperimentReader stating = plain.set("machine.cpu.model=server");

    assertThat(cpuModel(plain, "$ nproc~8")).isEqualTo("desktop");
    assertThat(cpuModel(stating, "$ nproc~8")).isEqualTo("server");
    assertThat(cpuModel(plain, "$ sysctl vm.swappiness~vm.swappiness = 7")).isEqualTo("guest");
  }

  private String cpuModel(ExperimentReader workload, String text) throws IOException {
    return paste(Optional.of(workload), text).reader().read().machine().cpu().model().kind().word();
  }

  @Test
  void hugePagesAndAnUnknownInheritedSettingAreLeftOutWithANote() throws IOException {
    String size = ThpFiles.DIRECTORY + "hugepages-%dkB/enabled:%s~";
    ExperimentReader reader =
        paste(size.formatted(2048, "[always] never") + size.formatted(64, "[inherit] never"));

    assertThat(reader.read().machine().folios().anySizes()).isZero();
    assertThat(reader.notes())
        .anyMatch(note -> note.contains("2048kB = always"))
        .anyMatch(note -> note.contains("64kB are not emulated, because they inherit"));
    assertThatThrownBy(() -> paste(size.formatted(64, "always never")))
        .hasMessageContaining("line 1: expected always, inherit, madvise or never in brackets");
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          total used free shared buff/cache available~Mem: 2097152 1048576 4096 0 1044480 9~Swap: 0 0 0 | processes.programs.vmas.heap.pages | 262144
          total used free shared buffers cached~Mem: 2048 2044 4 0 20 1000~-/+ buffers/cache: 1024 1024 | processes.programs.vmas.heap.pages | 262144
          total used free shared buffers cache available~Mem: 2048 1024 4 0 20 1000 900~Swap: 0 0 0     | processes.programs.vmas.heap.pages | 262144
          gesamt benutzt frei gemns. Puffer/Cache verfügbar~Speicher: 7,5Gi 1Gi 5Gi 0B 1,5Gi 6Gi~Swap: 2,5Gi 0B 2,5Gi | swap.drive.size | 2560MiB
          me@host:/tmp$ free -g~total used free shared buff/cache available~Mem: 512 1 500 0 11 500 | machine.memory | 512GiB
          $ free -m && uptime~Mem: 512000 12000 234 292 2200 1900 | machine.memory | 524288000KiB
          $ free~Mem: 2048 1001 47 0 1000 900 | machine.memory | 2GiB
          free -ml~gesamt benutzt frei gemns. Puffer/Cache verfügbar~Speicher: 2048 9 9 0 9 9~Niedrig: 2048 9 9~Hoch: 0 0 0~Swap: 1024 0 1024 | swap.drive.size | 1GiB
          /var/lib/some/very/long/directory/swap1 file 1020 0 -2~/var/lib/some/very/long/directory/swap2 file 2044 0 -3 | swap.var-lib-some-very-l-tory-swap1.size | 1MiB
          VM.SWAPPINESS = 7 | machine.swappiness | 7
          vm.dirty_ratio = 30~vm.dirty_bytes = 1717986918 | machine.dirty-ratio | 10
          vm.dirty_bytes = 1717986918~vm.dirty_ratio = 30 | machine.dirty-ratio | 30
          kernel.osrelease = 6.8.0~vm.dirty_bytes = 1717986918~vm.dirty_ratio = 0 | machine.dirty-ratio | 10
          kernel.osrelease = 5.14.0~/sys/kernel/mm/lru_gen/enabled:0x0007 | kernel | 6.1
          [zram0]~# free memory is used for this~zram-size = 1024 | swap.zram0.size | 1GiB
          limits: { memory: 1Gi }~MemTotal: 2097152 kB | machine.memory | 2GiB
          resources:~  requests: &r { memory: 1Gi, cpu: 1 }~  limits: { cpu: 2, <<: *r } | kubelet.pods.pod.limits.memory | 1Gi
          limits: &self~  <<: *self~  memory: 1Gi | kubelet.pods.pod.limits.memory | 1Gi
          Mem: 1073741824 1024 1073740800 0 0 1073740800 | machine.memory | 1GiB
          Filename Type Size Used Priority~/dev/nvme0n1p3 partition 1048572 0 -2 | swap.nvme0n1p3.size | 1GiB
          NAME TYPE SIZE USED PRIO~/dev/mmcblk0p2 partition 1,5G 0B 7 | devices.mmcblk0p2.model | sd-card
          NAME TYPE SIZE USED PRIO~/swap.img file 1,5G 0B 7 | swap.swap-img.priority | 7
          NAME TYPE SIZE USED PRIO~/swap.img file 2G 0B 7 | swap.swap-img.type | file
          NAME SIZE PRIO~/swap.img 2G 7 | swap.swap-img.type | file
          Filename Type Size Used Priority~/swapfile file 2097148 0 -2 | swap.swapfile.type | file
          NAME ALGORITHM DISKSIZE DATA COMPR TOTAL STREAMS MOUNTPOINT~/dev/zram0 zstd 4G 1G 256M 260M [SWAP] | machine.compression-ratio | 4.0
          ; old~-vm/swappiness=10~net.ipv4.ip_forward = 1~vm.swappiness = 20 | machine.swappiness | 20
          kernel.osrelease = 5.14.0-427.el9~vm.dirty_ratio = 0 | kernel | 5.14.0-427.el9
          [root@a b]# cat /proc/sys/vm/page-cluster~1~[root@a b]# nproc~12 | machine.cpus | 12
          $ cat /sys/kernel/mm/transparent_hugepage/enabled~always madvise [never] | machine.transparent-hugepage | false
          /sys/kernel/mm/transparent_hugepage/hugepages-64kB/enabled:always [inherit] madvise never~/sys/kernel/mm/transparent_hugepage/enabled:always [madvise] never | machine.hugepages.64kB | madvise
          /sys/kernel/mm/transparent_hugepage/hugepages-16kB/enabled:[always] inherit madvise never~/sys/kernel/mm/transparent_hugepage/defrag:always [defer] defer+madvise madvise never | machine.hugepages.defrag | defer
          /sys/module/zswap/parameters/enabled:Y | zswap.enabled | true
          MemTotal: 2097152 kB~[zram0] | swap.zram0.size | 1GiB
          [zram0] | swap.zram0.size | 4GiB
          [zram0]~zram-fraction = 1~max-zram-size = none | swap.zram0.size | 16GiB
          [zram0]~zram-resident-limit = ram / 8 | devices.zram0.mem-limit | 2GiB
          [zram0]~compression-algorithm = lz4hc zstd(level=9) | devices.zram0.compressor | lz4
          set!x = nproc~[zram0]~zram-size = x * 2 | swap.zram0.size | 4GiB
          [Service]~ExecStart=/bin/a \\~ --b~MemoryHigh=25% | groups.unit.memory-high | 4GiB
          $ systemctl cat db~[Service]~MemoryMax=1G~MemoryMax=infinity | groups.db.memory-max | max
          [Service]~memorymax="1G" | groups.unit.memory-max | 1GiB
          MemoryMax=1G 512M~OOMScoreAdjust=-500 | processes.unit.oom-score-adj | -500
          Id=a.service~MemoryCurrent=1048576~ManagedOOMMemoryPressureLimit=2147483648 | groups.a.ManagedOOMMemoryPressureLimit | 50%
          $ cat a.slice~[Slice]~MemoryMax=2G~$ cat b.service~[Service]~Slice=a.slice | groups.b.parent | a
          resources:~  limits: { memory: 1.1Gi, cpu: 500m } | kubelet.pods.pod.limits.memory | 1181116007
          kind: KubeletConfiguration~apiVersion: v1~memorySwap:~  swapBehavior: LimitedSwap~---~limits: { memory: 1Gi } | kubelet.memorySwap.swapBehavior | LimitedSwap
          """)
  void eachKindOfFileGivesItsValue(String text, String key, String value) throws IOException {
    ExperimentReader reader = paste(text);

    assertThat(reader.layered().getString(key)).isEqualTo(value);
    assertThat(reader.read().processes()).isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          min(min(ram, 4096) + max(ram - 4096, 0) / 2, 32 * 1024) | 6144
          2 ^ 3 ^ 2 - -1K                                         | 1512
          round(1024, ram * 0.3) + floor(log(2, 9))               | 2051
          (ram > 4096) * 100 + (ram <= 4096) * 7                  | 100
          """)
  void aSizeOfZramGeneratorIsAnExpression(String expression, double value) {
    assertThat(SizeExpression.of(expression, 8192)).isEqualTo(value);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          vm.swappiness=1~vm.swapiness=2      | 2 | the nearest known key is vm.swappiness
          vm.swappiness=999                   | 1 | swappiness
          MemTotal: lots                      | 1 | expected a number of kB
          MemTotal: 8 kB                      | 1 | between 4 MiB and 4 TiB
          $ free -g~Mem: 0 0 0 0 0 0          | 2 | paste the output of free -m
          Mem: 8G 1G 7G 0B 0B 7G~Swap: 8G 2G  | 2 | the row ends too early
          /swapfile file 20971                | 1 | the row ends too early
          /dev/zram0 lz4 8G 2G 1G 1G 8 [SW    | 1 | the row ends too early
          resources:~  limits:~    mem        | 3 | limits must list resources
          limits:~  memory: {{ .Values.m }}   | 2 | memory is a template
          [zram0]~zram-size = min(ram / 2     | 2 | it ends too early
          [zram0]~zram-size = 8G              | 2 | counted in MiB
          [Service]~MemoryMax=big             | 2 | a percentage or infinity
          resources:~  limits: [~             | 3 | not YAML
          resources:~  limits:~    memory: 1x | 3 | such as 64Mi
          """)
  void aWrongValueGetsOneLineWithItsPlace(String text, int line, String message) {
    assertThatThrownBy(() -> paste(text).read())
        .isInstanceOf(ConfigError.class)
        .hasMessageContainingAll("file0 line " + line + ": ", message)
        .hasMessageNotContaining("\n");
  }

  @Test
  void theRunningMachineOutranksItsConfigurationInAnyOrder() throws IOException {
    ExperimentReader reader = paste(MEMINFO, ZRAMCTL, GENERATOR);
    Experiment experiment = reader.read();

    assertThat(experiment.machine().memoryPages()).isEqualTo(4_000_000);
    assertThat(experiment.swapAreas()).extracting(SwapAreaSpec::pages).hasToString("[2097152]");
    assertThat(experiment.render()).contains("compressor = lzo-rle");
    assertThat(reader.notes())
        .anyMatch(note -> note.contains("using lzo-rle, because the running machine showed it"))
        .anyMatch(note -> note.startsWith("the workload is assumed"))
        .anyMatch(note -> note.startsWith("assumed kernel = 6.12"));
    assertThat(paste(GENERATOR, ZRAMCTL, MEMINFO).read()).isEqualTo(experiment);
    assertThat(paste(MEMINFO, GENERATOR).read().render())
        .contains("size = 8GiB", "compressor = zstd");
  }

  @Test
  void swapThatNoListedAreaExplainsIsOnAnAssumedDrive() throws IOException {
    ExperimentReader reader = paste(MEMINFO, "[zram0]");

    assertThat(reader.read().swapAreas())
        .extracting(SwapAreaSpec::name)
        .containsExactly("drive", "zram0");
    assertThat(reader.notes()).anyMatch(note -> note.contains("devices.drive.model = sata-ssd"));
  }

  @Test
  void aTerminalSessionSavedOnWindowsReadsLikeCleanFiles() throws IOException {
    String prompt = "\033[01;32mme@pc\033[00m:/$ ";
    String session =
        prompt + "cat /proc/meminfo~" + MEMINFO + prompt + "zramctl~" + ZRAMCTL + prompt;
    Path file =
        Files.writeString(
            directory.resolve("session.conf"),
            session.replace("2.3G", "2,3G").replace("~", "\r\n\r\n"),
            StandardCharsets.UTF_16);

    assertThat(PastedFiles.isPasted(file.toString())).isTrue();
    assertThat(PastedMachine.of(List.of(file), Optional.empty(), false, List.of()).reader().read())
        .isEqualTo(paste(MEMINFO, ZRAMCTL).read());
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Somebody wrote:~ | '> > '   | ~Thanks",
        "```yaml~         | ''       | ~```~Any idea?",
        "```              | ''       | ```",
        "[code]           | ''       | [/code]",
        "''               | '\u200b' | ~sh-5.1#",
        "'    $ cat a~'   | '    '   | ~    me@pc:/$"
      })
  void aQuotationReadsLikeTheText(String before, String prefix, String after) throws IOException {
    for (String text : List.of(MEMINFO + ZRAMCTL, GENERATOR, "limits:~  memory: 1Gi~")) {
      String quoted = prefix + text.substring(0, text.length() - 1).replace("~", "~" + prefix);

      assertThat(paste(before + quoted + after).read()).isEqualTo(paste(text).read());
    }
  }

  @Test
  void aLongLineOfYamlIsReadToItsEnd() throws IOException {
    ExperimentReader reader = paste("limits:~  a: '" + "x".repeat(3000) + "'~  memory: 1Gi");

    assertThat(reader.layered().getString("kubelet.pods.pod.limits.memory")).isEqualTo("1Gi");
  }

  @Test
  void tooManyValuesAreRefused() {
    assertThatThrownBy(() -> paste("MemoryMax=1G~".repeat(2001)))
        .hasMessageContaining("line 2001: the pasted files exceed the limit of 2000 values");
  }

  @Test
  void theShownTextNamesSourcesAndIsTheSameExperiment() throws IOException {
    PastedMachine machine =
        paste(
            Optional.empty(),
            MEMINFO,
            "fs.file-max = 1",
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: web }
            spec:
              template:
                spec:
                  containers:
                  - name: app
                    resources:
                      requests: { memory: 64Mi }
                  - name: proxy
            ---
            kind: Service
            """);
    String text = machine.text(machine.reader());

    assertThat(text)
        .containsPattern("machine.memory = 16000000KiB +# .*file0 line 1")
        .containsPattern("kernel = \"6.12\" +# assumed")
        .contains(
            "# skipped: fs.file-max",
            "# skipped: Service",
            "processes.web-proxy.group = web-proxy");
    assertThat(ExperimentReader.text("pasted", text).read()).isEqualTo(machine.reader().read());
    assertThat(PastedFiles.isPasted(write("shown", text).toString())).isFalse();
  }

  @Test
  void aScenarioGrowsWithTheMemoryAndJoinsTheOnlyUnit() throws IOException {
    Experiment experiment =
        paste(
                Optional.of(ExperimentReader.preset("zram-or-zswap")),
                "MemTotal: 1048576 kB",
                ZRAMCTL,
                "MemoryMax=50%")
            .reader()
            .read();

    assertThat(experiment.process("browser").vmas().get(0).pages()).isEqualTo(16 * 22_000);
    assertThat(experiment.process("browser").group()).contains("unit");
    assertThat(experiment.swapAreas()).extracting(SwapAreaSpec::name).containsExactly("a", "zram0");
  }

  @Test
  void anIncludedSysctlFileAppliesAndNamesWhatIsSkipped() throws IOException {
    write(
        "70.conf",
        "; zram~vm.swappiness = 100~-vm/page-cluster = 0~vm.dirty_bytes = 1~kernel.printk = 3 3 3 3");
    String preset = Presets.text("zram-page-cluster");
    write("base.conf", preset + "machine.page-cluster = 2");
    ExperimentReader reader =
        ExperimentReader.file(write("a.conf", "include \"base.conf\"~include \"70.conf\""));

    assertThat(reader.read())
        .extracting(
            Experiment::kernel,
            each -> each.machine().swappiness(),
            each -> each.machine().pageCluster())
        .containsExactly(Release.V6_12, 100, 0);
    assertThat(reader.notes())
        .anyMatch(note -> note.endsWith("vm.dirty_bytes (line 4), kernel.printk (line 5)"));
    write("own.conf", "include \"70.conf\"~machine.swappiness = 5");
    Path nested = write("c.conf", preset + "include \"own.conf\"");
    assertThat(ExperimentReader.file(nested).read().machine().swappiness()).isEqualTo(5);
    Path misspelt = write("b.conf", preset + "vm.swapiness = 1");
    assertThatThrownBy(() -> ExperimentReader.file(misspelt).read())
        .hasMessageContaining("unknown key vm.swapiness");
  }
}
