package io.faultline.actors.virtualtime;

import io.faultline.config.pattern.SplitMix64;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The next turn is drawn by a generator of its own, so that every seed is another order and replays
 * exactly.
 */
final class ShuffledBag implements RunQueue {

  private @Nullable Runnable[] tasks = new Runnable[256];
  private int size;
  private SplitMix64 random = new SplitMix64(0);

  @Override
  public void add(Runnable task) {
    if (size == tasks.length) {
      tasks = Arrays.copyOf(tasks, size * 2);
    }
    tasks[size++] = task;
  }

  @Override
  public @Nullable Runnable poll() {
    if (size == 0) {
      return null;
    }
    int drawn = size == 1 ? 0 : (int) (((random.next() >>> 32) * size) >>> 32);
    Runnable task = tasks[drawn];
    tasks[drawn] = tasks[--size];
    tasks[size] = null;
    return task;
  }

  @Override
  public boolean isEmpty() {
    return size == 0;
  }

  @Override
  public void reseed(long seed) {
    random = new SplitMix64(seed);
  }
}
