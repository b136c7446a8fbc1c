package io.faultline.sweep.run;

import io.faultline.config.ClassPathCopy;
import io.faultline.config.ConfigError;
import io.faultline.config.OwnClasses;
import io.faultline.study.output.Failures;
import io.faultline.sweep.InputChanged;
import io.faultline.sweep.Maker;
import io.faultline.sweep.PointRunner;
import io.faultline.sweep.RunOrder;
import io.faultline.sweep.SweepPlan;
import io.faultline.sweep.files.FileList.Kind;
import io.faultline.sweep.files.NodeFiles;
import io.faultline.sweep.files.Supply;
import io.faultline.sweep.plan.SweepClasses;
import io.faultline.sweep.plan.SweepTraces;
import io.faultline.trace.HeldTraces;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs points with the submitter's classes and traces. If those cannot be had, the node's own will
 * do, provided that they have the plan's checksums.
 *
 * <p>A process has one class path at a time, so a run that lasts beyond a change leaves no row.
 */
public final class FetchingRunner implements PointRunner {

  private static final String SUPERSEDED = UNTIL + "it has checked the sweep's files again";

  private final PointEmulation emulation;
  private final NodeFiles files;
  private final Consumer<String> tell;
  private final ClassLoader own = OwnClasses.loader();
  private volatile Inputs inUse = new Inputs("", null);
  private @Nullable URLClassLoader loader;
  private Optional<String> lack = Optional.empty();
  private String latest = "";
  private boolean needsFiles;
  private String told = "";

  /** What runs use. Each change makes a new object, even if it has the same content. */
  private static final class Inputs {
    private final String sweep;
    private final Supply.@Nullable Ready fetched;

    Inputs(String sweep, Supply.@Nullable Ready fetched) {
      this.sweep = sweep;
      this.fetched = fetched;
    }
  }

  /**
   * Takes the process's present class path as the node's own.
   *
   * @param tell is given sentences for the node's user
   */
  public FetchingRunner(PointEmulation emulation, NodeFiles files, Consumer<String> tell) {
    this.tell = tell;
    this.emulation = emulation;
    this.files = files;
  }

  /** Whether the submitter of a sweep had a class or a trace of it. */
  static boolean hasFiles(SweepPlan plan) {
    return !SweepClasses.storedIn(plan.text()).fingerprints().isEmpty()
        || SweepTraces.storedIn(plan.text()).checksums().stream().anyMatch(sum -> !sum.isEmpty());
  }

  @Override
  public synchronized Optional<String> unfitFor(SweepPlan plan) {
    if (!plan.id().equals(latest)) {
      latest = plan.id();
      needsFiles = hasFiles(plan);
    }
    if (!needsFiles) {
      files.release();
      return use(plan, null);
    }
    Supply supply = files.supply(plan.id());
    if (supply instanceof Supply.Ready ready) {
      return use(plan, ready);
    }
    if (supply instanceof Supply.Coming coming) {
      return Optional.of(coming.reason());
    }
    Optional<String> reason = use(plan, null).map(ownLack -> ((Supply.Lacking) supply).reason());
    if (reason.isPresent() && reason.get().startsWith(UNTIL) && !reason.get().equals(told)) {
      told = reason.get();
      tell.accept("this node gets no work " + told);
    }
    return reason;
  }

  private Optional<String> use(SweepPlan plan, Supply.@Nullable Ready fetched) {
    if (plan.id().equals(inUse.sweep) && Objects.equals(fetched, inUse.fetched)) {
      return lack;
    }
    inUse = new Inputs("", null);
    closeLoader();
    emulation.restart(fetched == null ? HeldTraces::new : fetched::traces);
    try {
      lack = fetched == null ? NodeRunner.lackOf(plan) : load(plan, fetched);
    } catch (IOException | ConfigError e) {
      lack = Optional.of("it cannot use the sweep's files: " + Failures.describe(e));
    }
    if (lack.isPresent() && fetched != null && !fetched.isIntact()) {
      files.doubt(fetched);
      lack = Optional.of(SUPERSEDED);
    }
    inUse = new Inputs(plan.id(), fetched);
    return lack;
  }

  private Optional<String> load(SweepPlan plan, Supply.Ready fetched) throws IOException {
    Optional<Path> sources = fetched.all(Kind.SOURCES).stream().findFirst();
    List<Path> jars = fetched.all(Kind.JAR);
    if (sources.isPresent() || !jars.isEmpty()) {
      URLClassLoader brought = ClassPathCopy.loader(sources, jars, own);
      loader = brought;
      OwnClasses.switchTo(brought);
    }
    SweepClasses classes = SweepClasses.storedIn(plan.text());
    return classes
        .difference()
        .or(classes::unloadable)
        .or(() -> emulation.withTraces(plan, () -> NodeRunner.absentClass(plan)));
  }

  private void closeLoader() {
    URLClassLoader used = loader;
    if (used != null) {
      loader = null;
      OwnClasses.switchTo(own);
      try {
        used.close();
      } catch (IOException e) {
        // A jar stays open, which harms no run.
      }
    }
  }

  @Override
  public Outcome run(SweepPlan plan, int point) {
    Inputs inputs = inUse;
    check(inputs, plan);
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(OwnClasses.loader());
    try {
      return emulation.run(plan, point);
    } catch (InputChanged e) {
      if (inputs.fetched != null) {
        files.doubt(inputs.fetched);
      }
      throw e;
    } finally {
      thread.setContextClassLoader(before);
      check(inputs, plan);
    }
  }

  private void check(Inputs inputs, SweepPlan plan) {
    if (!inputs.equals(inUse)
        || !inputs.sweep.equals(plan.id())
        || (inputs.fetched != null && !files.isCurrent(inputs.fetched))) {
      throw new InputChanged(SUPERSEDED);
    }
  }

  @Override
  public CompletionStage<?> news() {
    return files.news();
  }

  @Override
  public RunOrder order(SweepPlan plan) {
    return emulation.order(plan);
  }

  @Override
  public IntFunction<List<String>> classes(SweepPlan plan) {
    return emulation.classes(plan);
  }

  @Override
  public Maker maker() {
    return emulation.maker();
  }
}
