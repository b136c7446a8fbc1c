package io.faultline.admin.pasted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.admin.diagnosis.KillReport;
import io.faultline.config.ConfigError;
import io.faultline.config.Gauge;
import io.faultline.config.Occupant;
import io.faultline.config.Reading;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the texts, ~ ends a line, and @ names a file of evidence. */
class TablesTest {
  private static final String VMSTAT =
      " r  b   swpd   free   buff  cache   si   so    bi    bo   in   cs us sy id wa st";
  private static final String ROW =
      " 1  0    400    800     40     80   12   16    20     0   53   43  6  2 62 30  0";

  /** A text, the cgroup, and the last value of some gauges. A dash means that there is none. */
  private static final String CASES =
"""
@pasted/vmstat.txt | | SWAP_USED=152388K SWAP_IN=- SWAP_OUT=- IO_WAIT=-
VMSTAT~ROW~ROW | | SWAP_IN=12K SWAP_OUT=16K READS=20K IO_WAIT=0.3 CACHE=120K
VMSTAT~ROW~VMSTAT~ROW | | FREE=800K SWAP_IN=-
$ vmstat -y 1 1~VMSTAT~ROW | | SWAP_IN=12K
$ vmstat -wS M 1~VMSTAT~ROW~ROW | | SWAP_IN=12M READS=20K FREE=800M
$ vmstat --unit=k 1~ROW~ROW | | SWAP_IN=12000
VMSTAT UTC~ROW 2026-01-01 10:00:00~ROW 2026-01-01 10:00:01 | | SWAP_IN=12K
10:00:00 VMSTAT~10:00:00 ROW~10:00:01 ROW | | SWAP_IN=12K
r b swpd free inact active si so bi bo in cs us sy id wa st~ROW | | FREE=800K CACHE=-
r b swpd libre tampon cache si so bi bo in cs us sy id wa st~ROW | | CACHE=120K
$ vmstat 1~VMSTAT~ROW~ 1  0    400    800     40     801234567890    20     0   53   43  6  2 62 30  0 | | SWAP_IN=12345K SWAP_OUT=67890K
$ vmstat 1 2; cat /proc/sys/vm/swappiness~VMSTAT~ROW~ROW~60 | | SWAP_IN=12K
900 M total memory~100 M free memory~10 M buffer memory~90 M swap cache~50 M total swap~5 M used swap~7 pages swapped in | | USED=700M SWAP_USED=5M SWAP_IN=-
@pasted/sar.txt | | TOTAL=8174092K SWAP_TOTAL=8388600K SWAP_USED=1190912K
@incidents/no-swap-thrash/sar.txt | | TOTAL=475232K SWAP_IN=0
01:00:00 PM pswpin/s pswpout/s~01:10:00 PM 2,50 1,00~Average: 9,00 9,00 | | SWAP_IN=10K SWAP_OUT=4K
Durchschn.: pswpin/s pswpout/s~Durchschn.: 9,00 9,00 | | SWAP_IN=36K
10:00:00 kbmemfree kbavail kbmemused %memused kbbuffers kbcached kbanonpg~10:00:01 100 500 400 40.00 50 350 380 | | TOTAL=1000K AVAILABLE=500K ANONYMOUS=380K
10:00:00 kbmemfree kbavail kbmemused %memused~10:00:01 100.0M 1.0G 3.0G 75.0% | | TOTAL=4G FREE=100M
10:00:00 pgpgin/s majflt/s pgfree/s pgsteal/s~10:00:01 8.00 3.00 100.00 200.00 | | READS=8K MAJOR_FAULTS=3 RECLAIMED=400K
10:00:00 %smem %fmem~10:00:01 40.00 20.00~10:00:00 %sio %fio~10:00:01 90.00 80.00 | | PRESSURE_SOME=0.4 PRESSURE_FULL=0.2
@pasted/zramctl-and-top.txt | | TOTAL=8059.1M USED=720.1M AVAILABLE=7339M ZRAM=48K ZRAM_STORED=16K
Mem: 1000k total, 900k used, 100k free, 50k buffers~Swap: 400k total, 100k used, 300k free, 250k cached | | USED=600K SWAP_USED=100K AVAILABLE=-
KiB Mem: 1000 total, 900 used, 100 free, 50 buffers~KiB Swap: 400 total, 100 used, 300 free. 250 cached Mem | | USED=600K CACHE=300K
KiB Mem : 13186049+total, 1860490 free, 12000000+used, 10000000 buff/cache | | TOTAL=131860490K
KiB Mem : 10565000+total, 90000000+free, 10000000+used, 56500000 buff/cache | | TOTAL=1056500000K
MiB Mem : 1031234.+total, 1234.0 free, 1000000.+used, 30000.0 buff/cache | | TOTAL=1031234M
GiB Mem : 7,5 total, 0,5 libr, 6,0 util, 1,0 tamp/cache~GiB Éch : 2,0 total, 0,5 libr, 1,5 util. 1,2 dispo Mem | | SWAP_USED=1.5G AVAILABLE=1.2G
%Cpu(s):  0,1 us,  5,8 id, 75,0 wa,  0,0 hi~KiB Mem : 1000 total, 100 free, 800 used, 100 buff/cache | | IO_WAIT=0.75
%Cpu(s):  0.0 us,  0.0 id,100.0 wa,  0.0 hi~KiB Mem : 1000 total, 100 free, 800 used, 100 buff/cache | | IO_WAIT=1
Mem: 9K used, 1K free, 0K shrd, 0K buff, 2K cached~CPU:  2% usr 48% idle 50% io  0% irq | | IO_WAIT=0.5
Mem: 900K used, 100K free, 20K shrd, 30K buff, 200K cached | | TOTAL=1000K USED=690K SHMEM=20K
@pasted/android-free.txt | | TOTAL=2.778G SWAP_TOTAL=1G USED=-
@pasted/no-swap-nearly-full.txt | | AVAILABLE=76M SWAP_TOTAL=0
@pasted/reclaimable-slab.txt | | USED=10196500K ANONYMOUS=6551644K KERNEL=3277264K
@pasted/android-swaps.txt | | SWAP_TOTAL=2150396K SWAP_USED=8864K
MemTotal: 90000 kB~HugePages_Total: 3~Hugepagesize: 2048 kB | | HUGETLB=6M
@incidents/zram-incompressible-hang/mm_stat.txt | | ZRAM=424292352 ZRAM_STORED=433565696
$ cat /sys/block/zram*/mm_stat~8192 65 4096 0 4096 0 0~8192 65 4096 0 4096 0 0 | | ZRAM=8K
@incidents/no-swap-thrash/terminal-during.txt | | PRESSURE_SOME=0.2316 PRESSURE_FULL=0.1538
$ cat /proc/pressure/io~some avg10=90.00~full avg10=80.00 | | PRESSURE_SOME=-
some avg10=90.00~full avg10=80.00 | | PRESSURE_SOME=-
MemTotal: 90000 kB~some avg10=9.00~full avg10=8.00 | | PRESSURE_SOME=-
$ cat /proc/pressure/*~some avg10=1.00~some avg10=2.00~full avg10=3.00~full avg10=4.00~some avg10=5.00~full avg10=6.00 | | PRESSURE_SOME=0.05 PRESSURE_FULL=0.06
$ cat /proc/pressure/*~some avg10=1.00~some avg10=2.00 | | PRESSURE_SOME=-
$ cat /proc/pressure/{memory,io}~some avg10=1.00~some avg10=2.00 | | PRESSURE_SOME=0.01
/proc/pressure/memory:some avg10=1.00~/proc/pressure/cpu:some avg10=2.00 | | PRESSURE_SOME=0.01
==> /proc/pressure/memory <==~some avg10=1.00~~==> /proc/pressure/io <==~some avg10=2.00 | | PRESSURE_SOME=0.01
$ cat /sys/fs/cgroup/a/memory.pressure~some avg10=1.00 | /a | PRESSURE_SOME=0.01
nr_free_pages 10~pswpin 100~oom_kill 1~nr_free_pages 20~pswpin 200 | | FREE=80K SWAP_IN=-
$ cat /proc/vmstat; sleep 10; cat /proc/vmstat~pswpin 100~zswpin 0~workingset_refault_file 5~pswpin 200~zswpin 50~workingset_refault_file 25 | | SWAP_IN=60K REFAULTS=8K
$ cat /sys/fs/cgroup/a/memory.{current,max,high,swap.max}~4096~8192~max~0 | /a | USED=4K LIMIT=8K HIGH=- SWAP_LIMIT=0
$ cd /sys/fs/cgroup/a && tail memory.max memory.stat~==> memory.max <==~8192~~==> memory.stat <==~anon 4096~pswpin 3 | /a | LIMIT=8K ANONYMOUS=4K
/sys/fs/cgroup/a/memory.stat:file 8192~/sys/fs/cgroup/a/memory.stat:shmem 4096~/sys/fs/cgroup/b/memory.max:4096 | /a | CACHE=4K LIMIT=-
$ cat /sys/fs/cgroup/memory/memory.limit_in_bytes~8192~$ cat /sys/fs/cgroup/memory/memory.memsw.limit_in_bytes~12288 | / | LIMIT=8K SWAP_LIMIT=4K
cache 0~rss 4096~hierarchical_memory_limit 9223372036854771712~total_rss 8192 | . | ANONYMOUS=8K LIMIT=-
""";

  @TempDir private Path directory;

  static String text(String input) throws IOException {
    return input.startsWith("@")
        ? Files.readString(Path.of("src/test/resources/evidence", input.substring(1)))
        : input.replace("VMSTAT", VMSTAT).replace("ROW", ROW).replace('~', '\n') + "\n";
  }

  private static PastedFacts read(String input) throws IOException {
    byte[] bytes = text(input).getBytes(StandardCharsets.UTF_8);
    return PastedFiles.read(List.of(Path.of("pasted")), file -> bytes);
  }

  static Stream<Arguments> cases() {
    return CASES
        .lines()
        .map(line -> Arguments.of(Stream.of(line.split("\\|", -1)).map(String::strip).toArray()));
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("cases")
  void eachOutputGivesItsFigures(String input, String cgroup, String expected) throws IOException {
    PastedFacts facts = read(input);
    Map<Gauge, Double> last = new TreeMap<>();
    facts.signs.series().stream()
        .flatMap(List::stream)
        .filter(each -> each.cgroup().equals(cgroup))
        .forEach(each -> last.putAll(each.values()));

    assertThat(
            PastedFiles.isPasted(Files.writeString(directory.resolve("a"), text(input)).toString()))
        .isTrue();
    assertThat(facts.notes()).noneMatch(note -> note.contains("not recognized"));
    assertThat(facts.signs.kills()).isEmpty();
    for (String pair : Tables.words(expected)) {
      String[] parts = pair.split("=", -1);
      Double actual = last.get(Gauge.valueOf(parts[0]));
      if (parts[1].equals("-")) {
        assertThat(actual).as(pair).isNull();
      } else {
        double unit = Math.pow(1024, 1 + "KMG".indexOf(pair.charAt(pair.length() - 1)));
        assertThat(actual)
            .as(pair)
            .isCloseTo(
                unit * Double.parseDouble(parts[1].replaceAll("[KMG]", "")),
                withinPercentage(0.02));
      }
    }
  }

  @Tag("integration")
  @ParameterizedTest
  @MethodSource("cases")
  void aDamagedOutputGivesValidFiguresOrNamesALine(String input) throws IOException {
    String whole = text(input);
    Random random = new Random(1);
    for (int i = 0; i < 20; i++) {
      int from = random.nextInt(whole.length());
      String damaged = whole.substring(0, from) + whole.substring(random.nextInt(whole.length()));
      try {
        assertThat(
                read("\n" + damaged).signs.series().stream()
                    .flatMap(List::stream)
                    .flatMap(each -> each.values().values().stream()))
            .allMatch(value -> Double.isFinite(value) && value >= 0);
      } catch (ConfigError e) {
        assertThat(e).hasMessageStartingWith("pasted line ");
      }
    }
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "VMSTAT~ROW~",
        "MemTotal: 90000 kB~MemFree: 400 kB~",
        "Mem: 900 500 100 0 300 350~Swap: 0 0 0~",
        "/dev/sda2 partition 4096 0 -2~",
        "10:00:00 pswpin/s pswpout/s~10:00:01 1.00 2.00~10:00:00 kbswpfree kbswpused~10:00:01 4 8~"
      })
  void aRepeatedOutputIsOneSeriesBeyondTheLimitOnFacts(String output) throws IOException {
    assertThat(read(output.repeat(2100)).signs.series()).map(List::size).containsExactly(2100);
  }

  @Test
  void aDayOfVmstatWeighsLessThanTheLimitOnAFile() {
    assertThat(86_400 * Tables.weight(ROW) + 2 * 86_400 / 21 * Tables.weight(VMSTAT))
        .isLessThan(PastedFiles.MOST_BYTES);
  }

  @Test
  void theRowsOfAnUnknownReportAreNotTakenForThoseAboveIt() throws IOException {
    String reports =
        "10:00:00 pswpin/s pswpout/s~10:00:01 0.00 0.00~10:00:00 CPU MHz~10:00:01 3 2400.00";

    assertThat(read(reports).signs.series()).map(List::size).containsExactly(1);
  }

  @Test
  void aRepeatedHeaderDoesNotInterruptTheRates() throws IOException {
    assertThat(read(("VMSTAT~" + "ROW~".repeat(21)).repeat(2)).signs.series().get(0))
        .filteredOn(row -> row.get(Gauge.SWAP_IN).isPresent())
        .hasSize(41);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PID USER PR NI VIRT RES SHR S %CPU %MEM TIME+ COMMAND~7 root 20 0 9,1g 1,5g 100 S 1,0 9,0 0:07.28 java",
        "USER PID %CPU %MEM VSZ RSS TTY STAT START TIME COMMAND~root 7 1.0 9.0 9000000 1572864 ? Sl 10:00 0:07 \\_ /usr/bin/java -jar /a/b",
        "root 7 1.0 9.0 9000000 1572864 ? Sl 10:00 0:07 java",
        "PID CMD RSS~7 java -jar a 1572864~PID CMD RSS~7 java -jar a 100"
      })
  void processesBecomeOccupants(String input) throws IOException {
    assertThat(read(input).signs.occupants()).containsExactly(new Occupant("java", 7, 3L << 29, 0));
  }

  @Test
  void aKillBelongsToTheInnermostCgroupThatCountsIt() throws IOException {
    String files =
        "a/memory.events:oom_kill 1~a/b/memory.events:oom 1~a/b/memory.events:oom_kill 1~a/b/memory.max:8192~a/b/memory.current:0";

    assertThat(read(files).signs.kills())
        .containsExactly(
            new KillReport(
                KillReport.By.KERNEL_FOR_CGROUP,
                "",
                0,
                List.of(Reading.of("a/b").with(Gauge.LIMIT, 8192)),
                List.of()));
  }
}
