package io.faultline.actors.virtualtime;

import org.jspecify.annotations.Nullable;

/**
 * First come, first served. Mostly one task is runnable, which therefore has a field of its own.
 */
final class FifoQueue implements RunQueue {

  private @Nullable Runnable first;
  private @Nullable Runnable[] later = new Runnable[256];
  private int head;
  private int size;

  @Override
  public void add(Runnable task) {
    int before = size++;
    if (before == 0) {
      first = task;
      return;
    }
    if (before > later.length) {
      grow();
    }
    later[(head + before - 1) & (later.length - 1)] = task;
  }

  private void grow() {
    @Nullable Runnable[] larger = new Runnable[later.length * 2];
    System.arraycopy(later, head, larger, 0, later.length - head);
    System.arraycopy(later, 0, larger, later.length - head, head);
    later = larger;
    head = 0;
  }

  @Override
  public @Nullable Runnable poll() {
    if (size == 0) {
      return null;
    }
    Runnable task = first;
    if (--size > 0) {
      first = later[head];
      later[head] = null;
      head = (head + 1) & (later.length - 1);
    }
    return task;
  }

  @Override
  public boolean isEmpty() {
    return size == 0;
  }

  @Override
  public void reseed(long seed) {}
}
