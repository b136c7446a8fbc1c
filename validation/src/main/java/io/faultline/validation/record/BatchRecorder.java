package io.faultline.validation.record;

import io.faultline.config.ConfigError;
import io.faultline.config.Experiment;
import io.faultline.config.ExperimentReader;
import io.faultline.config.FormerDefaults;
import io.faultline.study.output.Failures;
import io.faultline.study.output.ResultDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Records many small experiments on the same kernels, several of them in each boot. */
public final class BatchRecorder {

  /** With more, an interruption would lose more work, and little time would be saved. */
  private static final int EXPERIMENTS_PER_BOOT = 12;

  private final List<String> kernels;
  private final int seeds;
  private final Duration timeout;
  private final Consumer<String> notes;

  /** An experiment, its runs on each kernel, and the results so far. */
  private record Job(
      Path directory,
      ExperimentReader baseline,
      List<List<Experiment>> runs,
      List<TimedRun> rows) {}

  /**
   * A recorder.
   *
   * @param kernels as for {@link Recorder}, of different releases; the first is the baseline
   * @param timeout for each run
   * @param notes receives one line for each experiment, from several threads
   */
  public BatchRecorder(List<String> kernels, int seeds, Duration timeout, Consumer<String> notes) {
    this.kernels = List.copyOf(kernels);
    this.seeds = seeds;
    this.timeout = timeout;
    this.notes = notes;
  }

  /**
   * Records each experiment into its directory, unless that holds a recording. An experiment that
   * fails does not stop the others.
   *
   * @param parallel how many guests run at a time
   * @return the directories that still have no recording
   */
  public List<Path> record(Map<Path, Supplier<ExperimentReader>> experiments, int parallel)
      throws IOException, InterruptedException {
    List<GuestKernel> guests = prepare();
    List<Callable<Object>> work = new ArrayList<>();
    for (List<Job> batch : batches(experiments, guests)) {
      work.add(
          () -> {
            recordBatch(batch, guests);
            return batch;
          });
    }
    ExecutorService threads = Executors.newFixedThreadPool(parallel);
    try {
      for (Future<Object> done : threads.invokeAll(work)) {
        done.get();
      }
    } catch (ExecutionException e) {
      throw new GuestFailure(String.valueOf(e.getMessage()), e);
    } finally {
      threads.shutdownNow();
    }
    return experiments.keySet().stream()
        .filter(directory -> !TimedRecording.isIn(directory))
        .toList();
  }

  private List<GuestKernel> prepare() throws IOException, InterruptedException {
    List<GuestKernel> guests = new ArrayList<>();
    try (GuestScripts scripts = new GuestScripts(notes)) {
      for (String kernel : kernels) {
        guests.add(GuestKernel.prepare(scripts, kernel));
      }
    }
    if (guests.stream().map(guest -> guest.version().release()).distinct().count()
        < guests.size()) {
      throw new ConfigError(
          "two kernels are of the same release: record each into its own directory");
    }
    return guests;
  }

  private List<List<Job>> batches(
      Map<Path, Supplier<ExperimentReader>> experiments, List<GuestKernel> guests) {
    List<List<Job>> batches = new ArrayList<>();
    Map<Boot.Key, List<Job>> open = new HashMap<>();
    experiments.forEach(
        (directory, experiment) -> {
          if (TimedRecording.isIn(directory)) {
            return;
          }
          try {
            Job job = job(directory, experiment.get(), guests);
            Boot.Key key = Boot.Key.ofBatch(guests.get(0), job.runs().get(0).get(0));
            List<Job> batch = open.get(key);
            if (batch == null || batch.size() == EXPERIMENTS_PER_BOOT) {
              batch = new ArrayList<>();
              open.put(key, batch);
              batches.add(batch);
            }
            batch.add(job);
          } catch (ConfigError e) {
            failed(directory, e);
          }
        });
    return batches;
  }

  private Job job(Path directory, ExperimentReader experiment, List<GuestKernel> guests) {
    for (String name : TimedRecording.FILES) {
      if (Files.exists(directory.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
        throw new ConfigError("the recording would replace " + name);
      }
    }
    ExperimentReader baseline = experiment.set(guests.get(0).assignment());
    Experiment read = baseline.read();
    List<List<Experiment>> runs = new ArrayList<>();
    for (GuestKernel guest : guests) {
      ExperimentReader changed = experiment.set(guest.assignment());
      List<Experiment> ofKernel =
          IntStream.range(0, seeds)
              .mapToObj(i -> changed.seed(read.seed() + i).read().arranged())
              .toList();
      Enactable.check(ofKernel.get(0));
      Enactable.checkReadahead(ofKernel.get(0), guest);
      guest.check(ofKernel.get(0));
      runs.add(ofKernel);
    }
    return new Job(
        directory,
        FormerDefaults.toStore(baseline.orderedByDefault(read.order())),
        runs,
        new ArrayList<>());
  }

  /**
   * A run that fails is tried again at the start of a boot, so that no other experiment is the
   * cause.
   */
  private void recordBatch(List<Job> batch, List<GuestKernel> guests)
      throws IOException, InterruptedException {
    List<Job> jobs = new ArrayList<>(batch);
    for (int kernel = 0; kernel < guests.size(); kernel++) {
      int done = 0;
      while (done < jobs.size()) {
        try {
          done += boot(jobs.subList(done, jobs.size()), guests.get(kernel), kernel);
        } catch (GuestFailure | ConfigError e) {
          failed(
              jobs.remove(done).directory(),
              new GuestFailure(
                  "on Linux " + guests.get(kernel).release() + ", " + e.getMessage(), e));
        }
      }
    }
    for (Job job : jobs) {
      new TimedRecording(job.baseline(), job.rows(), "", GuestTrace.NONE)
          .withOwnClasses()
          .write(ResultDirectory.at(job.directory().toString()));
      notes.accept("recorded " + job.directory());
    }
  }

  /** Returns how many of the jobs have finished, and throws if not even the first has. */
  private int boot(List<Job> jobs, GuestKernel guest, int kernel)
      throws IOException, InterruptedException {
    Boot boot = new Boot(Boot.Key.ofBatch(guest, jobs.get(0).runs().get(kernel).get(0)), guest, 0);
    List<TimedRun> rows;
    try (GuestScripts scripts = new GuestScripts(progress -> {})) {
      int id = 0;
      for (Job job : jobs) {
        for (Experiment run : job.runs().get(kernel)) {
          boot.add(String.valueOf(++id), kernel == 0 ? "" : guest.assignment(), run);
        }
        boot.nextMachine();
      }
      rows = finishedRuns(boot, scripts);
    } catch (ConfigError tooLarge) {
      if (jobs.size() == 1) {
        throw tooLarge;
      }
      return boot(jobs.subList(0, jobs.size() / 2), guest, kernel);
    }
    int finished = rows.size() / seeds;
    for (int i = 0; i < finished * seeds; i++) {
      List<TimedRun> ofJob = jobs.get(i / seeds).rows();
      ofJob.add(rows.get(i).numbered(ofJob.size() + 1));
    }
    return finished;
  }

  private List<TimedRun> finishedRuns(Boot boot, GuestScripts scripts)
      throws IOException, InterruptedException {
    try {
      return boot.results(scripts, boot.start(scripts, timeout), new ArrayList<>(), notes);
    } catch (GuestFailure e) {
      List<TimedRun> rows = boot.resultsBeforeFailure(scripts.output());
      if (rows.size() < seeds) {
        throw e;
      }
      notes.accept("booting again: " + e.getMessage());
      return rows;
    }
  }

  private void failed(Path directory, RuntimeException e) {
    notes.accept("not recorded: " + directory + ": " + Failures.oneLine(e.getMessage()));
  }
}
