package io.faultline.actors.memory;

/**
 * An LRU list: frames from the most recently added, the head, to the next to be looked at, the
 * tail.
 */
final class FrameList {

  private final Frames frames;
  private final int number;
  private int head = Frames.NONE;
  private int tail = Frames.NONE;
  private int size;

  FrameList(Frames frames) {
    this.frames = frames;
    this.number = frames.add(this);
  }

  int size() {
    return size;
  }

  int tail() {
    return tail;
  }

  void addHead(int frame) {
    frames.link(frame, number, Frames.NONE, head);
    if (head == Frames.NONE) {
      tail = frame;
    } else {
      frames.previous(head, frame);
    }
    head = frame;
    size++;
  }

  void addTail(int frame) {
    frames.link(frame, number, tail, Frames.NONE);
    if (tail == Frames.NONE) {
      head = frame;
    } else {
      frames.next(tail, frame);
    }
    tail = frame;
    size++;
  }

  /**
   * Cuts frames off the tail, and isolates them.
   *
   * @param count at most {@link #size}
   */
  void cutTail(int[] into, int count) {
    int frame = tail;
    for (int i = 0; i < count; i++) {
      into[i] = frame;
      frames.isolate(frame, i); // its row arrives while the next link is waited for

      frame = frames.previous(frame);
    }
    tail = frame;
    size -= count;
    if (frame == Frames.NONE) {
      head = Frames.NONE;
    } else {
      frames.next(frame, Frames.NONE);
    }
  }

  void remove(int frame) {
    int before = frames.previous(frame);
    int after = frames.next(frame);
    if (before == Frames.NONE) {
      head = after;
    } else {
      frames.next(before, after);
    }
    if (after == Frames.NONE) {
      tail = before;
    } else {
      frames.previous(after, before);
    }
    frames.noList(frame);
    size--;
  }
}
