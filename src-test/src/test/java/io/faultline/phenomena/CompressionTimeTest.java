package io.faultline.phenomena;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.faultline.actors.machine.Machine;
import io.faultline.config.CompressionTimes;
import io.faultline.config.ContentSpec;
import io.faultline.config.ContentSpec.Kind;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.ZswapSpec;
import io.faultline.config.hocon.BundledFiles;
import io.faultline.device.CompressorSettings;
import io.faultline.device.Zram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The time of zram and zswap depends on the page, as {@code tools/compressors/measure} found. */
class CompressionTimeTest {
  private static final int PAGES = 256;
  private static final String MACHINE =
      """
      kernel = "6.12"
      machine { cpus = 1, memory = 64MiB, page-cluster = 0 }
      devices.z { model = zram, compressor = zstd }
      swap.a { device = z, size = 8MiB }
      processes.p { vmas.v { pages = 256, populate = true }, tasks.t { vma = v, pattern = sequential } }
      """;
  private static final String STORES =
      "processes.p.tasks.t { write = true, give-back = pageout }\n";

  private static List<String[]> rows(String start) {
    return BundledFiles.resource("compressors.csv")
        .lines()
        .filter(line -> line.startsWith(start))
        .map(line -> line.split(",", -1))
        .toList();
  }

  /** The time for each page that a run saves without the compressor of a section. */
  private static double nanos(String section, String more) {
    String free =
        "\n" + section + " { compress = null, decompress = null, compressor-slowdown = 0 }";
    return (elapsed(more) - elapsed(more + free)) / (double) PAGES;
  }

  private static long elapsed(String more) {
    return new Machine(ExperimentReader.text("test", MACHINE + more).read()).run().virtualNanos();
  }

  @Test
  void theTimesOfEverySizeAreThoseOfARealZram() {
    List<String[]> rows = rows("zram,").stream().filter(row -> row[2].equals("program")).toList();
    assertThat(rows).hasSize(18);
    for (String[] row : rows) {
      CompressionTimes times =
          CompressionTimes.of(new Zram(CompressorSettings.MEASURED, row[1], 0));
      int bytes = Integer.parseInt(row[3]);
      assertMeasured((double) times.storeNanos(Kind.PROGRAM, bytes, true), row[4]);
      assertMeasured((double) times.loadNanos(Kind.PROGRAM, bytes, true), row[5]);
    }
  }

  private static void assertMeasured(double emulated, String measured) {
    double nanos = Double.parseDouble(measured);
    assertThat(emulated).isCloseTo(nanos, within(120 + 0.03 * nanos));
  }

  @ParameterizedTest
  @CsvSource({
    "'program,1284', content = program",
    "quarter-random, content = quarter-random",
    "index, content = index",
    "incompressible, incompressible = 1",
    "same-filled, same-filled = 1"
  })
  void aRunOnZramTakesTheMeasuredTimesOfItsContent(String name, String content) {
    String[] row = rows("zram,zstd," + name).get(0);
    String pages = "processes.p.vmas.v." + content + "\n";
    double load = nanos("devices.z", pages);
    assertMeasured(load, row[5]);
    assertMeasured(nanos("devices.z", pages + STORES) - load, row[4]);
  }

  @ParameterizedTest
  @EnumSource(ZswapSpec.Compressor.class)
  void zswapLoadsLikeZramAndStoresALittleSlower(ZswapSpec.Compressor compressor) {
    String zram =
        "processes.p.vmas.v.content = index, devices.z.compressor = " + compressor.word() + "\n";
    String zswap = zram + "zswap.compressor = " + compressor.word() + "\n";
    assertThat(nanos("zswap", zswap)).isCloseTo(nanos("devices.z", zram), within(20.0));
    assertThat(nanos("zswap", zswap + STORES))
        .isCloseTo(nanos("devices.z", zram + STORES) + 400, within(20.0));
  }

  @Test
  void zswapDecompressesSameFilledPagesOnlyWhereItDoesNotDetectThem() {
    String same = "processes.p.vmas.v.same-filled = 1, zswap.compressor = lzo\n";
    assertThat(nanos("zswap", same)).isGreaterThan(2000);
    assertThat(nanos("zswap", same + "kernel = \"6.1\"")).isLessThan(300);
  }

  @Test
  void aPageThatZswapRejectsIsCompressedButNotCopied() {
    String noise = STORES + "processes.p.vmas.v.incompressible = 1, zswap.compressor = lz4\n";
    double compression = Double.parseDouble(rows("guest,lz4,incompressible").get(0)[4]);

    assertThat(nanos("zswap", noise)).isCloseTo(compression + 400, within(20.0));
  }

  @Test
  void aFixedTimeAppliesToEveryPageThatIsCompressed() {
    String fixed = STORES + "devices.z { compress = 30us, decompress = 10us }\n";
    assertThat(nanos("devices.z", fixed + "processes.p.vmas.v.content = index"))
        .isCloseTo(40_000, within(50.0));
    assertThat(nanos("devices.z", fixed + "processes.p.vmas.v.same-filled = 1")).isLessThan(1000);
    String mixed = "kernel = \"6.1\", processes.p.vmas.v.same-filled = 0.5\n";
    assertThat(nanos("zswap", STORES + mixed + "zswap { compress = 0us, decompress = 0us }"))
        .isZero();
  }

  @Test
  void aRecompressedPageIsReadInTheTimeOfItsContentWithTheSecondAlgorithm() {
    String recompressed =
        """
        processes.p.vmas.v.content = index
        devices.z { compressor = lzo, recomp-algorithm = zstd, requests.r.recompress = all }
        processes.p.tasks.t.start = 100ms
        """;
    assertMeasured(nanos("devices.z", recompressed), rows("zram,zstd,index").get(0)[5]);
  }

  @Test
  void theSlowdownMultipliesTheTimesAndSurvivesPrinting() {
    String slow = "devices.z { compressor-slowdown = 2, recomp-algorithm = lz4 }\n";
    assertThat(nanos("devices.z", STORES + slow))
        .isCloseTo(2 * nanos("devices.z", STORES), within(50.0));
    Experiment experiment =
        ExperimentReader.text("test", MACHINE + slow + "zswap.compressor-slowdown = 0.5").read();
    assertThat(ExperimentReader.text("test", experiment.render()).read()).isEqualTo(experiment);
  }

  @ParameterizedTest
  @EnumSource(ZswapSpec.Compressor.class)
  void theManualHasTheseTimes(ZswapSpec.Compressor compressor) throws IOException {
    CompressionTimes times =
        CompressionTimes.of(new Zram(CompressorSettings.MEASURED, compressor.word(), 0));
    List<Long> stores = new ArrayList<>();
    List<Long> loads = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      stores.add(times.storeNanos(kind, kind.meanBytes(compressor), true));
      loads.add(times.loadNanos(kind, kind.meanBytes(compressor), true));
    }
    for (int bytes : new int[] {4096, ContentSpec.SAME_FILLED}) {
      stores.add(times.storeNanos(Kind.PROGRAM, bytes, true));
      loads.add(times.loadNanos(Kind.PROGRAM, bytes, false));
    }
    assertThat(Files.readAllLines(Path.of("../docs/reference/zswap-and-zram.md")))
        .filteredOn(line -> line.startsWith("| " + compressor.word() + ", "))
        .containsExactly(
            line(compressor.word() + ", store", stores), line(compressor.word() + ", load", loads));
  }

  private static String line(String name, List<Long> nanos) {
    return nanos.stream()
        .map(each -> String.format(Locale.ROOT, "%.1f", each / 1000.0))
        .collect(Collectors.joining(" | ", "| " + name + " | ", " |"));
  }
}
