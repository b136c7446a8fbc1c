package io.faultline.actors.memory.lru;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.protocol.Parameters;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class SieveSampleTest {
  private static final String SAMPLE = "../docs/samples/own-eviction-policy/Sieve.java";

  @Test
  void onlyASecondReadSparesAPage(@TempDir Path classes) throws Exception {
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(
                    System.in,
                    System.out,
                    System.err,
                    "-proc:none",
                    "-d",
                    classes.toString(),
                    SAMPLE))
        .isZero();
    try (var loader =
        new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
      EvictionPolicy sieve =
          loader
              .loadClass("Sieve")
              .asSubclass(EvictionPolicy.class)
              .getConstructor(Parameters.class)
              .newInstance(Parameters.defaults());
      for (int reads = 2; reads >= 0; reads--) {
        sieve.added(0, EvictionPolicy.NEVER_EVICTED);
        for (int read = 0; read < reads; read++) {
          sieve.accessed(0);
        }
        assertThat(sieve.evicts(sieve.nextCandidate(), false)).isEqualTo(reads < 2);
        sieve.removed(0);
      }
    }
  }
}
