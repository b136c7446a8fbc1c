package io.faultline.phenomena;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.pattern.SplitMix64;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Traces of 40 000 references to 2048 pages under exact LRU, with the experiment of docs/trace.md.
 * An LRU of a few lines says what misses.
 */
class ExactLruTest {

  private static final int REFERENCES = 40_000;
  private static final int PAGES = 2048;

  @TempDir private Path directory;
  private final SplitMix64 random = new SplitMix64(7);

  private static int misses(int[] references, int size) {
    Map<Integer, Integer> cache =
        new LinkedHashMap<>(16, 0.75f, true) {
          @Override
          protected boolean removeEldestEntry(Map.Entry<Integer, Integer> eldest) {
            return size() > size;
          }
        };
    int misses = 0;
    for (int page : references) {
      misses += cache.put(page, page) == null ? 1 : 0;
    }
    return misses;
  }

  /** Little endian: a clock in seconds, the page, its size, and the next access to it. */
  private Path written(int[] references) throws IOException {
    ByteBuffer trace = ByteBuffer.allocate(24 * references.length).order(ByteOrder.LITTLE_ENDIAN);
    for (int page : references) {
      trace.putInt(0).putLong(page).putInt(4096).putLong(-1);
    }
    return Files.write(directory.resolve("references.oracleGeneral.bin"), trace.array());
  }

  private static String experiment(Path trace) throws IOException {
    String page = Files.readString(Path.of("../docs/trace.md"));
    return page.split("```hocon exact.conf", -1)[1].split("```", -1)[0].replace(
        "\"example:sort\"", "\"" + trace + "\"");
  }

  private void missesWhatAnExactLruMisses(IntUnaryOperator pattern, String... settings)
      throws IOException {
    int[] references = IntStream.range(0, REFERENCES).map(pattern).toArray();
    String experiment = experiment(written(references));
    for (int size : new int[] {24, 1000, 2000, 2048}) {
      String[] all = Arrays.copyOf(settings, settings.length + 1);
      all[settings.length] = "groups.cache.memory-max=" + 4 * size + "KiB";
      MachineReport report = Runs.text(experiment, all);
      assertThat(report.vmstat().get(VmstatItem.PGFAULT)).isEqualTo(misses(references, size));
      assertThat(report.tasks().get(0).record().accesses()).isEqualTo(REFERENCES);
    }
  }

  private int skewed() {
    double one = random.nextDouble();
    return (int) (PAGES * one * one * one);
  }

  @Tag("integration")
  @Test
  void ofALoopAllThatExceedsMemory() throws IOException {
    missesWhatAnExactLruMisses(i -> i % PAGES);
  }

  @Tag("integration")
  @Test
  void ofALoopAmongRandomReferences() throws IOException {
    missesWhatAnExactLruMisses(
        i -> i % 2 == 0 ? i / 2 % (PAGES / 2) : PAGES / 2 + random.nextBelow(PAGES / 2));
  }

  @Test
  void ofPagesThatAreNotEquallyPopular() throws IOException {
    missesWhatAnExactLruMisses(i -> skewed());
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({"6.1, 0.1", "6.1, 0.5", "6.1, 0.9", "4.9, 0.3", "5.6, 0.3", "6.12, 0.3", "7.3, 0.3"})
  void aWriteToAResidentPageIsAHitAndMovesThePage(String kernel, double writes) throws IOException {
    int[] references = IntStream.range(0, 2000).map(i -> skewed() % 200).toArray();
    StringBuilder lines = new StringBuilder();
    for (int page : references) {
      long address = (page % 2 == 0 ? 0x0800_0000L : 0xbf00_0000L) + 4096L * page; // two VMAs
      lines.append("%08x %s\n".formatted(address, random.nextDouble() < writes ? "W" : "R"));
    }
    String experiment = experiment(Files.writeString(directory.resolve("course.trace"), lines));
    long pages = Arrays.stream(references).distinct().count();

    for (int size : new int[] {4, 16, 64, 150}) {
      MachineReport report =
          Runs.text(experiment, "kernel=" + kernel, "groups.cache.memory-max=" + 4 * size + "KiB");
      int misses = misses(references, size);
      assertThat(report.vmstat().get(VmstatItem.PGFAULT)).as("size %d", size).isEqualTo(misses);
      assertThat(report.vmstat().get(VmstatItem.PGMAJFAULT)).isEqualTo(misses - pages);
    }
  }

  @Test
  void aCoursesTraceWithWritesHasTheMissesOfItsSimulator() throws IOException {
    Path trace = Path.of("src/test/resources/io/faultline/phenomena/reads-and-writes.trace");
    MachineReport report =
        Runs.text(experiment(trace.toAbsolutePath()), "groups.cache.memory-max=64KiB");

    assertThat(report.vmstat().get(VmstatItem.PGFAULT)).isEqualTo(213);
    assertThat(report.vmstat().get(VmstatItem.PGMAJFAULT)).isEqualTo(181);
  }

  @Tag("integration")
  @Test
  void onSwapThatTakesTimeTheCountsAreTheSame() throws IOException {
    missesWhatAnExactLruMisses(i -> skewed(), "devices.none.decompress=1us");
  }
}
