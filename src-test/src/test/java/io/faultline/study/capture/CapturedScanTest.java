package io.faultline.study.capture;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.trace.CaptureWriter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CapturedScanTest {
  private static final int PAGES = 256;

  @TempDir private Path directory;
  private final CaptureWriter writer = new CaptureWriter();
  private final Random random = new Random(1);

  private void scan(int page, int slot) {
    writer.thread(100).shmem(1, page, 8 + slot, 8 + slot);
  }

  private void lookUp(int thread) {
    int page = random.nextInt(50_000);
    writer.thread(thread).shmem(thread, page, 10_000 + page, 10_000 + page);
  }

  private Optional<CapturedScan> measured() {
    return CapturedScan.in(writer.read(directory));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 8, 64})
  void theRunsOfAScanHaveTheLengthInWhichItsPagesAlternateWithOthers(int length) {
    for (int page = 0; page < PAGES; page++) {
      scan(page, page + page / length * length);
    }
    assertThat(measured().orElseThrow().runLength()).isEqualTo(length);
  }

  @Test
  void aSkippedPageEndsARun() {
    for (int page = 0; page < PAGES; page++) {
      if (page % 16 != 15) {
        scan(page, page);
      }
    }
    assertThat(measured().orElseThrow().runLength()).isEqualTo(15);
  }

  @Test
  void onlyBusyThreadsThatRunBesideTheScanCount() {
    writer.latency(1_000_000);
    lookUp(2); // Its other swap-ins come after the scan.
    writer.latency(48);
    for (int i = 0; i < PAGES; i++) {
      lookUp(2);
    }
    for (int page = 0; page < PAGES; page++) {
      scan(page, page);
      lookUp(3);
      lookUp(4);
      if (page % 12 == 0) {
        lookUp(5);
      }
    }
    assertThat(measured().orElseThrow().randomThreads()).isEqualTo(2);
  }

  @Test
  void aCaptureOfRandomThreadsHasNoScan() {
    for (int i = 0; i < PAGES; i++) {
      lookUp(2);
    }
    assertThat(measured()).isEmpty();
  }
}
