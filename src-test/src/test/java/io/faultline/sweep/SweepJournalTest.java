package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where a journal is, and who opens it. */
class SweepJournalTest {

  private static Config database(SweepJournal journal) {
    return journal.config().getConfig("akka-persistence-jdbc.shared-databases.sweeps.db");
  }

  @Test
  void userAndPasswordAreNoPartOfTheUrl() {
    Config database =
        database(SweepJournal.at("jdbc:postgresql://db/x?user=u&ssl=true&port=1", "a&b"));

    assertThat(database.getString("url")).isEqualTo("jdbc:postgresql://db/x?ssl=true&port=1");
    assertThat(database.getString("user")).isEqualTo("u");
    assertThat(database.getString("password")).isEqualTo("a&b");
  }

  @Test
  void aPasswordInTheUrlIsRefusedAndNotQuoted() {
    for (String rest :
        List.of("db/x?password=secret", "db/x?user=u&Password=secret", "u:secret@db/x")) {
      assertThatThrownBy(() -> SweepJournal.at("jdbc:postgresql://" + rest, ""))
          .hasMessageContaining("--journal-password-file")
          .hasMessageNotContaining("secret");
    }
  }

  @Test
  void aJournalInFilesIsSyncedAlsoWhileItIsOpen(@TempDir Path directory) throws Exception {
    SweepJournal journal = SweepJournal.inDirectory(directory);
    journal.prepare();
    try (Connection open =
        DriverManager.getConnection(database(journal).getString("url"), "sa", "")) {
      journal.sync();

      assertThat(open.isValid(1)).isTrue();
    }
  }

  /**
   * A copy of an open file is what a kill leaves. Without retention, space is used again at once.
   */
  @Tag("integration")
  @Test
  void noCommitIsLostByAKillOnceSpaceIsUsedAgain(@TempDir Path directory) throws Exception {
    Path living = directory.resolve("living");
    String url = database(SweepJournal.inDirectory(living)).getString("url");
    Random random = new Random(1);
    try (Connection open = DriverManager.getConnection(url + ";RETENTION_TIME=0", "sa", "");
        Statement writing = open.createStatement()) {
      writing.execute("CREATE TABLE results (point INT PRIMARY KEY, figures VARCHAR)");
      for (int commits = 1; commits <= 100; commits++) {
        writing.execute(
            "INSERT INTO results VALUES (%d, SPACE(%d))".formatted(commits, random.nextInt(3000)));
        Path killed = Files.createDirectory(directory.resolve("killed;" + commits));
        Files.copy(living.resolve("journal.mv.db"), killed.resolve("journal.mv.db"));

        assertThat(results(SweepJournal.inDirectory(killed))).isEqualTo(commits);
      }
    }
  }

  private static int results(SweepJournal journal) throws SQLException {
    journal.prepare();
    try (Connection open =
            DriverManager.getConnection(database(journal).getString("url"), "sa", "");
        Statement reading = open.createStatement();
        ResultSet count = reading.executeQuery("SELECT COUNT(*) FROM results")) {
      count.next();
      return count.getInt(1);
    }
  }

  @Test
  void aUserThatIsNotNamedIsLeftToTheDriver() {
    Config database = database(SweepJournal.at("jdbc:postgresql://db/x", ""));

    assertThat(database.getString("url")).isEqualTo("jdbc:postgresql://db/x");
    assertThat(database.hasPath("user")).isFalse();
    assertThat(database.hasPath("password")).isFalse();
  }

  @Test
  void aRefusalShowsNoPassword() {
    assertThatThrownBy(() -> SweepJournal.at("jdbc:mysql://u:secret@db/x?password=secret", ""))
        .hasMessageContaining("not jdbc:mysql://db/x")
        .hasMessageNotContaining("secret");
  }
}
