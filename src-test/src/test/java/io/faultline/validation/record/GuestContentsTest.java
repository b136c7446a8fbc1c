package io.faultline.validation.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.faultline.config.ContentSpec;
import io.faultline.config.PageContent;
import io.faultline.config.ZswapSpec.Compressor;
import io.faultline.config.pattern.SplitMix64;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The guest's pages under real compressors. It needs cc, liblz4-dev, liblzo2-dev and libzstd-dev.
 */
@Tag("system")
class GuestContentsTest {

  private static final ContentSpec SPEC = new ContentSpec(ContentSpec.Kind.PROGRAM, 0.1, 0.1, 0.1);

  private static String program;

  @BeforeAll
  static void compile(@TempDir Path directory) throws Exception {
    program = directory.resolve("sizes").toString();
    run(
        "cc",
        "-o",
        program,
        "src/test/resources/cases/contents/sizes.c",
        "-llz4",
        "-llzo2",
        "-lzstd");
  }

  private static String run(String... command) throws Exception {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  @ParameterizedTest
  @EnumSource(names = {"LZO", "LZ4", "ZSTD"})
  void eachPageCompressesAsInTheEmulation(Compressor compressor) throws Exception {
    for (double ratio : new double[] {1.2, 2, 3.15, 6, 12}) {
      long seed = SplitMix64.mix((long) ratio);
      long mean = Math.round(PageContent.programBytes(compressor, ratio));
      int[] real =
          run(program, "" + compressor.ordinal(), "" + mean, "" + seed)
              .lines()
              .mapToInt(Integer::parseInt)
              .toArray();
      long realSum = 0;
      long emulatedSum = 0;
      for (int page = 0; page < real.length; page++) {
        int emulated = PageContent.compressedBytes(SPEC.contentOf(seed, page), compressor, ratio);
        assertThat(real[page])
            .as("page %d at ratio %s", page, ratio)
            .isCloseTo(emulated, withinPercentage(25));
        realSum += emulated < 4096 ? real[page] : 0;
        emulatedSum += emulated < 4096 ? emulated : 0;
      }
      assertThat(realSum).isPositive().isCloseTo(emulatedSum, withinPercentage(3));
    }
  }
}
