package io.faultline.actors.virtualtime;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runtimes whose machines have ended, kept for the next: starting and stopping an actor system is
 * much of what a small machine costs. A run is the same on a used runtime as on a new one. Any
 * number of threads may share this.
 */
public final class SpareRuntimes implements AutoCloseable {

  private record Spare(VirtualRuntime.Builder settings, VirtualRuntime runtime) {}

  private final List<Spare> spares = new ArrayList<>();
  private boolean closed;

  /** Has a machine run, on a new runtime if none fits. One on which it fails is not kept. */
  public <R> R lend(VirtualRuntime.Builder settings, Function<VirtualRuntime, R> machine) {
    VirtualRuntime used = take(settings);
    VirtualRuntime runtime = used == null ? settings.start() : used.reusedWith(settings);
    boolean kept = false;
    try {
      R result = machine.apply(runtime);
      kept = settings.reusable() && runtime.vacate() && keep(new Spare(settings, runtime));
      return result;
    } finally {
      if (!kept) {
        runtime.close();
      }
    }
  }

  private synchronized @Nullable VirtualRuntime take(VirtualRuntime.Builder settings) {
    for (int i = 0; i < spares.size(); i++) {
      if (settings.reusable() && settings.isLike(spares.get(i).settings())) {
        return spares.remove(i).runtime();
      }
    }
    return null;
  }

  private synchronized boolean keep(Spare spare) {
    return !closed && spares.add(spare);
  }

  /** Closes those that are here; one that is lent is closed when its machine ends. */
  @Override
  public synchronized void close() {
    closed = true;
    spares.forEach(spare -> spare.runtime().close());
    spares.clear();
  }
}
