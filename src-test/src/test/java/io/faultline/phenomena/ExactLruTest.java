package io.faultline.phenomena;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.machine.MachineReport;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.config.SplitMix64;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Traces of 40 000 references to 2048 pages under exact LRU, with the experiment of docs/traces.md.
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

  private void missesWhatAnExactLruMisses(IntUnaryOperator pattern, String... settings)
      throws IOException {
    int[] references = IntStream.range(0, REFERENCES).map(pattern).toArray();
    String page = Files.readString(Path.of("../docs/traces.md"));
    String experiment =
        page.split("```hocon exact.conf", -1)[1].split("```", -1)[0].replace(
            "sort.trace", "\"" + written(references) + "\"");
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

  @Test
  void ofALoopAllThatExceedsMemory() throws IOException {
    missesWhatAnExactLruMisses(i -> i % PAGES);
  }

  @Test
  void ofALoopAmongRandomReferences() throws IOException {
    missesWhatAnExactLruMisses(
        i -> i % 2 == 0 ? i / 2 % (PAGES / 2) : PAGES / 2 + random.nextBelow(PAGES / 2));
  }

  @Test
  void ofPagesThatAreNotEquallyPopular() throws IOException {
    missesWhatAnExactLruMisses(i -> skewed());
  }

  @Test
  void onSwapThatTakesTimeTheCountsAreTheSame() throws IOException {
    missesWhatAnExactLruMisses(i -> skewed(), "devices.none.decompress=1us");
  }
}
