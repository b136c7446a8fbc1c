package io.faultline.study.capture;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.config.CaptureExperiment;
import io.faultline.trace.Capture;
import io.faultline.trace.CaptureWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdict for each kind of thread. */
class ThreadDiagnosisTest {
  private static final int PAGES = 128;
  @TempDir private Path directory;
  private final CaptureWriter writer = new CaptureWriter();

  private ThreadDiagnosis diagnosis() {
    Capture capture = writer.read(directory);
    return new ThreadDiagnosis(capture, 0, new CaptureExperiment(capture).usesVmaReadahead());
  }

  private ThreadDiagnosis missing(IntUnaryOperator pages, IntUnaryOperator slots) {
    IntStream.range(0, PAGES)
        .map(pages)
        .forEach(
            page -> writer.shmem(1, page, 8 + slots.applyAsInt(page), 8 + slots.applyAsInt(page)));
    return diagnosis();
  }

  @Test
  void oneMissForEachWindowIsHealthy() {
    IntStream.range(0, PAGES)
        .forEach(
            i ->
                writer.shmem(
                    1, i, 8 + i, LongStream.range(8 + i, i % 8 == 0 ? 16 + i : 0).toArray()));
    assertThat(diagnosis().verdict(0)).isEqualTo(Verdict.HEALTHY);
    assertThat(diagnosis().avoidableNanos()).isZero();
  }

  @Test
  void missesOnAdjacentSlotsAreATrapThatCostsSevenOfEight() {
    assertThat(missing(i -> i, page -> page).verdict(0)).isEqualTo(Verdict.TRAPPED);
    assertThat(diagnosis().avoidableNanos()).isEqualTo(PAGES * 7 / 8 * 48_000L);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 40})
  void slotsThatLieApartAreScattered(int distance) {
    assertThat(missing(i -> i, page -> page * distance).verdict(0)).isEqualTo(Verdict.SCATTERED);
  }

  @Test
  void vmaReadaheadDoesNotDependOnTheSlots() {
    IntStream.range(1, PAGES).forEach(i -> writer.anon(1, i, 40L * i, 40L * i));
    assertThat(diagnosis().verdict(0)).isEqualTo(Verdict.TRAPPED);
    writer.fact("area.0", "rotational=1");
    assertThat(diagnosis().verdict(0)).isEqualTo(Verdict.SCATTERED);
  }

  @Test
  void alternatingStreamsAreFollowedForwardBackwardAndBlockByBlock() {
    ThreadDiagnosis found =
        missing(i -> List.of(i / 3, 2000 - i / 3, 4000 + ((i / 3) ^ 1)).get(i % 3), page -> page);
    assertThat(found.streams()).isEqualTo(3);
    assertThat(found.sequentialShare()).isOne();
  }

  @ParameterizedTest
  @ValueSource(ints = {32, 256, 100_000})
  void lookupsAreRandomEvenInASmallTable(int pages) {
    Random random = new Random(1);
    assertThat(missing(i -> random.nextInt(pages), page -> page).verdict(0))
        .isEqualTo(Verdict.RANDOM);
  }

  @ParameterizedTest
  @CsvSource({"area.0, device=zram0, HEALTHY", "/proc/sys/vm/page-cluster, 0, CAPPED"})
  void onlyTheReaderOfADriveLacksReadahead(String key, String value, Verdict verdict) {
    writer.fact(key, value);
    assertThat(missing(i -> i, page -> page).verdict(0)).isEqualTo(verdict);
  }

  @Test
  void aReaderThatItsOwnStateWouldCureIsTrappedAndNotScattered() {
    ThreadDiagnosis partlyApart = missing(i -> i, page -> page + page / 3);

    assertThat(partlyApart.verdict(PAGES / 2)).isEqualTo(Verdict.SCATTERED);
    assertThat(partlyApart.verdict(PAGES * 7 / 8)).isEqualTo(Verdict.TRAPPED);
  }

  @ParameterizedTest
  @CsvSource({"4, 1", "-4, 1", "100, 0"})
  void aStreamCrossesFilesThatFollowEachOtherOnSwap(int slotsToNext, double share) {
    IntStream.range(0, PAGES)
        .forEach(i -> writer.shmem(1 + i / 4, i % 4, 1000L + (long) (i / 4) * slotsToNext + i % 4));
    assertThat(diagnosis().sequentialShare()).isEqualTo(share);
  }

  @Test
  void aFewSwapInsGetNoVerdict() {
    writer.shmem(1, 0, 8, 8);
    assertThat(diagnosis().verdict(0)).isNull();
  }
}
