package io.faultline.architecture;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The programs in {@code released/clients} still compile, link and get their results. */
@Isolated
@Tag("integration")
class FrozenClientsTest {

  @ParameterizedTest
  @MethodSource("io.faultline.architecture.FrozenClient#all")
  void aProgramOfEachReleaseStillWorks(FrozenClient client, @TempDir Path scratch)
      throws IOException {
    client.check("Client", scratch);
  }
}
