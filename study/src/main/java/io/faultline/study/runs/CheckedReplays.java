package io.faultline.study.runs;

import io.faultline.config.CaptureExperiment;
import io.faultline.config.Experiment;
import io.faultline.study.capture.Replay;
import io.faultline.study.capture.ReplayCheck;
import io.faultline.study.grade.Unrecorded;
import io.faultline.study.output.Evidence;
import io.faultline.trace.Capture;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The replays of a capture with its own settings, and their check. Every study that predicts from a
 * capture needs them, so they are made once, and kept as long as the capture.
 *
 * @param replays one for each seed; empty if one did not finish
 */
public record CheckedReplays(List<Replay> replays, ReplayCheck check) {
  private static final int MOST_SEEDS = 5;

  /** The seeds of one setting replay about this many swap-ins. A long capture varies less. */
  private static final long SWAP_INS = 30_000;

  private static final Map<Capture, AtomicReference<@Nullable CheckedReplays>> KNOWN =
      Collections.synchronizedMap(new WeakHashMap<>());

  /** A replay, or why it did not finish. */
  record Attempt(Optional<Replay> replay, String problem) {
    static Attempt of(RunResult run) {
      if (run instanceof RunResult.Failed && run.dependsOnJvm()) {
        throw run.asException(); // A small heap says nothing about the capture.
      }
      return new Attempt(
          run.report().filter(any -> run instanceof RunResult.Completed).map(Replay::of),
          run.problem());
    }

    static Optional<String> problem(List<Attempt> attempts) {
      return attempts.stream()
          .filter(each -> each.replay.isEmpty())
          .map(Attempt::problem)
          .findFirst();
    }

    static List<Replay> replays(List<Attempt> attempts) {
      return attempts.stream().flatMap(each -> each.replay.stream()).toList();
    }
  }

  /**
   * The check of the capture that an experiment replays; empty if it has none.
   *
   * @throws CancellationException if the thread is interrupted
   */
  public static Optional<ReplayCheck> checkOf(Experiment experiment) {
    Optional<Capture> capture = CaptureExperiment.in(experiment);
    try {
      return capture.isEmpty()
          ? Optional.empty()
          : Optional.of(of(capture.get(), Runner.reportingRefusals(1)).check);
    } catch (InterruptedException e) {
      throw cancelled();
    }
  }

  static CancellationException cancelled() {
    Thread.currentThread().interrupt();
    return new CancellationException("the replays of the capture were interrupted");
  }

  /** The evidence of one run, with the check of its capture. */
  public static Evidence evidence(Experiment experiment) {
    return checkOf(experiment)
        .map(check -> check.evidenceOf(experiment))
        .orElseGet(() -> Evidence.of(experiment));
  }

  /** What an experiment has that no recording covers, including a replay that is not faithful. */
  public static Set<Unrecorded> unrecorded(Experiment experiment) {
    return Unrecorded.in(experiment, evidence(experiment));
  }

  /** The evidence of some experiments, each of which ran with this many seeds. */
  public static Evidence evidence(Collection<Experiment> experiments, int seeds) {
    return experiments.stream()
        .map(CheckedReplays::evidence)
        .reduce(Evidence::and)
        .orElse(Evidence.UNKNOWN)
        .withSeeds(seeds);
  }

  static CheckedReplays of(Capture capture, Runner runner) throws InterruptedException {
    AtomicReference<@Nullable CheckedReplays> known =
        KNOWN.computeIfAbsent(capture, any -> new AtomicReference<>());
    synchronized (known) {
      CheckedReplays checked = known.get();
      if (checked == null) {
        checked = replayed(capture, runner);
        known.set(checked);
      }
      return checked;
    }
  }

  private static CheckedReplays replayed(Capture capture, Runner runner)
      throws InterruptedException {
    int seeds = (int) Math.max(1, Math.min(MOST_SEEDS, SWAP_INS / capture.accesses()));
    Experiment captured = new CaptureExperiment(capture).asCaptured().read();
    List<Attempt> attempts = runner.run(Plan.seeded(captured, captured.seed(), seeds), Attempt::of);
    List<Replay> replays = Attempt.replays(attempts);
    return Attempt.problem(attempts)
        .map(
            problem ->
                new CheckedReplays(List.of(), ReplayCheck.unfinished(capture, seeds, problem)))
        .orElseGet(() -> new CheckedReplays(replays, ReplayCheck.of(capture, replays)));
  }
}
