package io.faultline.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.faultline.app.Program;
import io.faultline.config.sweep.SweepSpec;
import io.faultline.study.output.Version;
import io.faultline.sweep.plan.SweepRequest;
import io.faultline.sweep.run.PointEmulation;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Measures a coordinator in a process of its own, with its journal in a directory. The workers are
 * real actors on nodes in this JVM, and reach it over TCP. Only their runs are simulated: each
 * sleeps, and returns the row of a real run with other figures.
 *
 * <p>The properties {@code faultline.test.workers}, {@code .nodes}, {@code .run-millis} and {@code
 * .seconds} change the load.
 */
@Tag("coordinator")
@Isolated
class CoordinatorLoadCampaignTest {

  private static final int WORKERS = Integer.getInteger("faultline.test.workers", 3200);
  private static final int NODES = Integer.getInteger("faultline.test.nodes", 4);
  private static final int RUN_MILLIS = Integer.getInteger("faultline.test.run-millis", 2000);

  /** It measures for so long, after as long a time for the JVMs' compilers. */
  private static final int SECONDS = Integer.getInteger("faultline.test.seconds", 30);

  private static final int SAMPLES_A_SECOND = 50;

  private final AtomicInteger busy = new AtomicInteger();

  @TempDir private Path directory;

  @Test
  void theCoordinatorKeepsNineTenthsOfThousandsOfWorkersBusy() throws Exception {
    Path file = new SmallSweep(256, 100_000).file(directory);
    PointRow real;
    Maker maker;
    SweepPlan plan = SweepRequest.read(file.toString(), false).started().plan();
    try (PointEmulation emulation = new PointEmulation()) {
      Path one = new SmallSweep(256, 1).file(directory);
      real = emulation.run(SweepRequest.read(one.toString(), false).started().plan(), 0).row();
      maker = emulation.maker();
    }
    assertThat(real.error()).isEmpty();
    NodeAddress address = freeAddress();
    List<SweepSystem> nodes = new ArrayList<>();
    try (Program coordinator =
        Program.start(
            directory.resolve("coordinator.log"),
            Program.OPTIMIZING,
            "node",
            "--insecure",
            "--roles",
            "coordinator",
            "--listen",
            address.toString(),
            "--dir",
            directory.resolve("journal").toString())) {
      coordinator.until(() -> coordinator.said().contains("joined"));
      for (int i = 0; i < NODES; i++) {
        nodes.add(SweepSystem.node(settings(address), new Sleeper(real, maker)));
      }
      SweepSystem asking = nodes.get(0);
      coordinator.until(() -> nodes.stream().allMatch(SweepSystem::hasJoined));
      asking.submit(plan, false, false).toCompletableFuture().join();
      coordinator.until(() -> status(asking).workers() == WORKERS);
      System.out.printf(
          Locale.ROOT,
          "%d workers on %d nodes, runs of %d ms with %d figures%n",
          WORKERS,
          NODES,
          RUN_MILLIS,
          real.figures().length);

      measure("warm-up", coordinator, asking);
      double share = measure("measured", coordinator, asking);

      assertThat(share).isGreaterThanOrEqualTo(0.9);
      assertThat(status(asking).dropped()).isZero();
      assertThat(status(asking).failed()).isZero();
    } finally {
      nodes.parallelStream().forEach(SweepSystem::close);
    }
  }

  /** Returns the mean share of busy workers. It asks for the status as a submitter does. */
  private double measure(String name, Program coordinator, SweepSystem asking) {
    int before = status(asking).done();
    Duration cpuBefore = coordinator.cpuTime();
    long began = System.nanoTime();
    long sampledAt = began;
    double busyNanos = 0;
    for (int sample = 1; sampledAt - began < TimeUnit.SECONDS.toNanos(SECONDS); sample++) {
      LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1) / SAMPLES_A_SECOND);
      long now = System.nanoTime();
      busyNanos += (double) busy.get() * (now - sampledAt);
      sampledAt = now;
      if (sample % SAMPLES_A_SECOND == 0) {
        asking.status().exceptionally(silent -> SweepStatus.recovering());
      }
    }
    int runs = status(asking).done() - before;
    double cpuNanos = (double) coordinator.cpuTime().minus(cpuBefore).toNanos();
    long nanos = System.nanoTime() - began;
    double share = busyNanos / (sampledAt - began) / WORKERS;
    System.out.printf(
        Locale.ROOT,
        "%s: %.1f %% busy, %.0f runs per second, coordinator %.3f ms of CPU per run (%.2f cores), load average %.1f%n",
        name,
        100 * share,
        runs * 1e9 / nanos,
        cpuNanos / 1e6 / runs,
        cpuNanos / nanos,
        ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    return share;
  }

  private static SweepStatus status(SweepSystem node) {
    return node.status(Duration.ofMinutes(1)).toCompletableFuture().join();
  }

  private static NodeAddress freeAddress() throws Exception {
    return new NodeAddress("127.0.0.1", Nodes.freePort(InetAddress.getLoopbackAddress()));
  }

  private static NodeSettings settings(NodeAddress coordinator) throws Exception {
    NodeAddress own = freeAddress();
    return new NodeSettings(
        own,
        own,
        List.of(coordinator),
        WORKERS / NODES,
        Optional.empty(),
        Version.number(),
        SweepSpec.schema(),
        ConfigFactory.empty());
  }

  /** Its runs differ by up to a quarter from the mean length, so they do not all end together. */
  private final class Sleeper implements PointRunner {
    private final PointRow real;
    private final Maker maker;

    Sleeper(PointRow real, Maker maker) {
      this.real = real;
      this.maker = maker;
    }

    @Override
    public Outcome run(SweepPlan plan, int point) {
      SplittableRandom random = new SplittableRandom(point);
      long end = System.nanoTime() + (long) (RUN_MILLIS * 1e6 * random.nextDouble(0.75, 1.25));
      busy.incrementAndGet();
      while (System.nanoTime() < end && !Thread.currentThread().isInterrupted()) {
        LockSupport.parkNanos(end - System.nanoTime());
      }
      busy.decrementAndGet();
      double[] figures =
          Arrays.stream(real.figures()).map(it -> it * random.nextDouble(0.5, 2)).toArray();
      return new Outcome(
          new PointRow(
              point,
              real.kernel(),
              real.experiment(),
              real.eventHash(),
              "",
              real.metrics(),
              figures),
          false);
    }

    @Override
    public Maker maker() {
      return maker;
    }
  }
}
