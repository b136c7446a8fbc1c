package io.faultline.actors.filemap;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.actors.filemap.FileReadahead.Window;
import org.junit.jupiter.api.Test;

/** The read-around of {@code do_sync_mmap_readahead} in mm/filemap.c. */
class FileReadaheadTest {

  @Test
  void aFaultReadsAroundItsPageAndMarksTheLastQuarter() {
    assertThat(new FileReadahead(32).faultMissed(100)).isEqualTo(new Window(84, 32, 108));
    assertThat(new FileReadahead(32).faultMissed(3)).isEqualTo(new Window(0, 32, 24));
  }
}
