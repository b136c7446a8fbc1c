package io.faultline.validation.validate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of the table of known errors, on a table of two rows. */
class KnownErrorsTest {
  private static final String SLOW = "times\tslow\tms\t100\t200\treclaim\tA cause.\tA trace.\n";
  private static final String KILL = "kills\tsmall\tkills\t2\t0\tkills\tA cause.\tA report.\n";
  private static final String TEXT = KnownError.HEADER + "\n" + SLOW + KILL;

  private Path table;

  @BeforeEach
  void writeTheTable(@TempDir Path directory) throws IOException {
    table = Files.writeString(directory.resolve("errors.tsv"), TEXT);
  }

  private void compare(boolean update, String name, double recorded, double emulated)
      throws IOException {
    try (KnownErrors errors = new KnownErrors(table, "times", update)) {
      errors.within(0.25, "close", "ms", 100, 125);
      errors.within(0.25, name, "ms", recorded, emulated);
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {195, 200, 205})
  void aSmallDriftPassesAndIsNotStoredSoThatItCannotAddUp(double emulated) throws IOException {
    compare(false, "slow", 100, emulated);
    compare(true, "slow", 100, emulated);

    assertThat(table).hasContent(TEXT);
  }

  @ParameterizedTest
  @CsvSource({
    "slow, 100, 206, has grown",
    "slow, 100, 50, changed its sign",
    "slow, 190, 200, recorded value has changed",
    "slow, 100, NaN, not a finite number",
    "other, 100, 126, is new",
    "other, 0, 1, is new",
    "other, 100, 100, did not compare",
    "close, 100, 100, Two values"
  })
  void anUpdateAcceptsNothingButAnImprovement(
      String name, double recorded, double emulated, String problem) {
    assertThatThrownBy(() -> compare(false, name, recorded, emulated))
        .hasMessageContaining(problem);
    assertThatThrownBy(() -> compare(true, name, recorded, emulated)).hasMessageContaining(problem);
    assertThat(table).hasContent(TEXT);
  }

  @Test
  void aValueThatIsFarTooSmallCannotHalveUnnoticed() throws IOException {
    Files.writeString(table, TEXT.replace("200", "2"));

    assertThatThrownBy(() -> compare(false, "slow", 100, 1))
        .hasMessageContainingAll("has grown", SLOW.replace("200", "1").strip());
  }

  @Test
  void aSmallerErrorFailsUntilItIsStored() throws IOException {
    assertThatThrownBy(() -> compare(false, "slow", 100, 150)).hasMessageContaining("has shrunk");

    compare(true, "slow", 100, 150);

    assertThat(table).hasContent(TEXT.replace("200", "150"));
  }

  @Test
  void anErrorThatDisappearsFailsUntilItsRowIsDeleted() throws IOException {
    assertThatThrownBy(() -> compare(false, "slow", 100, 110))
        .hasMessageContaining("has disappeared");

    compare(true, "slow", 100, 110);

    assertThat(table).hasContent(TEXT.replace(SLOW, ""));
  }

  @Test
  void overlappingChecksKeepEachOthersUpdates() throws IOException {
    try (KnownErrors errors = new KnownErrors(table, "kills", true)) {
      compare(true, "slow", 100, 100);
      errors.within(0, "small", "kills", 2, 2);
    }

    assertThat(table).hasContent(KnownError.HEADER);
  }

  @ParameterizedTest
  @ValueSource(strings = {SLOW, "a\tb\tc\t1\t2\t\t\t", "a\tb\tc\t1\tNaN\td\te\tf"})
  void aRepeatedOrIncompleteRowIsRefused(String row) throws IOException {
    Files.writeString(table, TEXT + row);

    assertThatThrownBy(() -> KnownError.read(table)).hasMessageContaining("errors.tsv:4: ");
  }
}
