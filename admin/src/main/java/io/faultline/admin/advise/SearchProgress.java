package io.faultline.admin.advise;

import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.study.runs.Runner;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sums up what it has heard whenever a stage or a run begins. */
public final class SearchProgress implements Follower {

  /**
   * How far the search is.
   *
   * @param stages those that have begun, the current one last
   * @param share an estimate of the work that is done, below 1
   * @param best the best setting so far, with one seed; empty at first
   * @param change of the time with it; null if it is not known
   */
  public record Standing(
      List<String> stages,
      int runs,
      double share,
      String best,
      @Nullable Double change,
      List<String> notes) {}

  private final Runner runner;
  private final Consumer<Standing> progress;
  private final List<String> stages = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private DoubleSupplier done = () -> 0;
  private long total = 1;
  private String best = "";
  private @Nullable Double change;

  /**
   * Prepares the runs of one search.
   *
   * @param threads how many machines may run at a time
   * @param check sees each run before it starts, and may refuse it with a {@link ConfigError}
   * @param progress is called by several threads, one at a time
   */
  public SearchProgress(int threads, Consumer<Experiment> check, Consumer<Standing> progress) {
    this.progress = progress;
    this.runner = Runner.within(threads, check.andThen(run -> report())::accept);
  }

  /** The runs of this runner are counted and checked. */
  public Runner runner() {
    return runner;
  }

  private synchronized void report() {
    progress.accept(
        new Standing(
            List.copyOf(stages),
            runner.runsDone(),
            (double) Math.min(total - 1, (long) done.getAsDouble()) / total,
            best,
            change,
            List.copyOf(notes)));
  }

  @Override
  public synchronized void tell(String note) {
    notes.add(note);
  }

  @Override
  public synchronized Count count(
      String what, long total, DoubleSupplier done, Supplier<String> note) {
    this.total = total;
    this.done = done;
    return () -> {};
  }

  @Override
  public synchronized void reach(Stage stage) {
    stages.add(stage.words);
    report();
  }

  @Override
  public synchronized void lead(Supplier<List<Verdict.Change>> setting, @Nullable Double change) {
    this.best = VerdictText.settings(setting.get(), false);
    this.change = change;
  }
}
