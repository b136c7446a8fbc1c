package io.faultline.sweep;

import java.sql.SQLException;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.store.fs.FileUtils;

/**
 * Finds the last commit in a file of H2 whose process was killed. H2 itself follows the places that
 * each commit guessed for the next one, and takes the end of that chain for the last: once it uses
 * space again, it now and then loses commits that are whole in the file.
 */
final class LastCommit {

  /** A file begins with two copies of its header, and its commits follow. */
  private static final int HEADER_BYTES = 2 * 4096;

  private LastCommit() {}

  /**
   * Searches the whole file unless it was closed, and leaves it closed at its last commit.
   *
   * @param database its path as a URL of H2 has it
   * @throws SQLException if the file is damaged or cannot be written
   */
  static void find(String database) throws SQLException {
    String file = database + ".mv.db";
    try {
      long size = FileUtils.size(file);
      if (size > 0 && size < HEADER_BYTES) {
        FileUtils.delete(file); // A full disk has cut off the header, and H2 cannot open the rest.
      } else if (size > 0 && !wasClosed(file)) {
        new MVStore.Builder().fileName(file).recoveryMode().autoCommitDisabled().open().close();
      }
    } catch (MVStoreException e) {
      if (e.getErrorCode() != DataUtils.ERROR_FILE_LOCKED) { // who connects is told whose it is
        throw new SQLException(e.getMessage(), e);
      }
    }
  }

  private static boolean wasClosed(String file) {
    try (MVStore store = new MVStore.Builder().fileName(file).readOnly().open()) {
      return store.getStoreHeader().containsKey("clean");
    }
  }
}
