package io.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.actors.machine.Machine;
import io.faultline.config.ExperimentReader;
import io.faultline.config.OwnClasses;
import io.faultline.config.StuckCalls;
import io.faultline.config.Watchdog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A class that is stuck does not cost a thread for each further run. */
@Tag("integration")
@Isolated
class StuckClassCostTest {

  private static final Path TWO = Path.of("src/test/resources/cases/user-actors/two.conf");
  private static final String HOLD = "faultline.test.hold";
  private static final String REFUSED = "not run, because earlier Mine.window was still running";
  private static final Duration SHORT = Duration.ofMillis(400);
  private static final Duration LONG = Duration.ofMinutes(1);

  private static final String SOURCE =
      """
      import io.faultline.actors.readahead.*;
      public class Mine implements ReadaheadHeuristic {
        %s
        private final int n;
        public Mine(io.faultline.protocol.Parameters parameters) { n = parameters.integer("n", 1, 0, 9); }
        public int window(ReadaheadState state, long position, int pageCluster) {
          while (%s) { }
          return 1;
        }
      }
      """;

  private static final String LOOPS = "n > 0 && System.getProperty(\"" + HOLD + "\") != null";

  private final List<String> log = new ArrayList<>();

  @TempDir private Path directory;

  @BeforeEach
  void hold() {
    System.setProperty(HOLD, "");
    StuckCalls.reportTo(log::add);
  }

  @AfterEach
  void release() throws Exception {
    endLoops();
    StuckCalls.reportTo(line -> {});
    OwnClasses.forget();
  }

  private static void endLoops() throws InterruptedException {
    List<Thread> stuck = stuckThreads();
    System.clearProperty(HOLD);
    for (Thread thread : stuck) {
      thread.join();
    }
  }

  private static List<Thread> stuckThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(
            thread ->
                Arrays.stream(thread.getStackTrace())
                    .anyMatch(frame -> frame.getClassName().equals("Mine")))
        .toList();
  }

  private Path source(String member, String loop) throws IOException {
    return Files.writeString(directory.resolve("Mine.java"), SOURCE.formatted(member, loop));
  }

  private static void run(int n, int seed) {
    ExperimentReader reader =
        ExperimentReader.file(TWO)
            .set("readahead.algorithm=Mine")
            .set("parameters.Mine.n=" + n)
            .set("seed=" + seed);
    Machine machine =
        new Machine(reader.read())
            .waitingAtMost(new Watchdog.Limits(Duration.ofMillis(10), LONG, LONG, SHORT));
    assertThat(machine.run().tasks()).hasSize(2);
  }

  @Test
  void furtherRunsFailAtOnceUntilTheCallReturns() throws Exception {
    OwnClasses.use("test", source("", LOOPS).toString());

    assertThatThrownBy(() -> run(1, 1)).hasMessageStartingWith("Mine.window was still running");
    for (int seed : List.of(2, 3, 4)) {
      assertThatThrownBy(() -> run(1, seed))
          .hasMessageStartingWith(REFUSED)
          .hasMessageContaining("its thread still spins")
          .hasMessageContaining("--fresh");
    }

    assertThat(stuckThreads()).hasSize(1);
    assertThat(log).singleElement().asString().endsWith("Mine.java:7, and its thread still spins");
    endLoops();
    run(1, 5);
  }

  @Test
  void aCorrectedClassRunsWhileTheOldOneSpins() throws Exception {
    OwnClasses.use("test", source("", LOOPS).toString());
    assertThatThrownBy(() -> run(1, 1)).hasMessageContaining("still running");

    OwnClasses.switchTo(OwnClasses.loaderOf("test", List.of(source("", "n < 0").toString())));

    run(1, 1);
    assertThat(stuckThreads()).hasSize(1);
  }

  @Test
  void otherValuesOfAParameterRunUntilASecondOneIsStuck() throws Exception {
    OwnClasses.use("test", source("", LOOPS).toString());
    assertThatThrownBy(() -> run(1, 1)).hasMessageStartingWith("Mine.window");

    run(0, 1);
    assertThatThrownBy(() -> run(2, 1)).hasMessageStartingWith("Mine.window");
    assertThatThrownBy(() -> run(3, 1)).hasMessageStartingWith(REFUSED);

    assertThat(stuckThreads()).hasSize(2);
  }

  /** A second run would wait for the initialization outside the class, where no limit applies. */
  @Test
  void aStuckStaticInitializerIsNotWaitedForAgain() throws Exception {
    String waits =
        "static { while (System.getProperty(\"%s\") != null) java.util.concurrent.locks.LockSupport.parkNanos(50_000_000); }";
    OwnClasses.use("test", source(waits.formatted(HOLD), "n < 0").toString());

    assertThatThrownBy(() -> run(1, 1)).hasMessageContaining("Mine.<clinit> was blocked");
    assertThatThrownBy(() -> run(1, 2)).hasMessageContaining("not run, because earlier");
  }
}
