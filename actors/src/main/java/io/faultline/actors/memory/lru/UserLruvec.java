package io.faultline.actors.memory.lru;

import io.faultline.actors.memory.FrameList;
import io.faultline.actors.memory.Frames;
import io.faultline.actors.memory.Group;
import io.faultline.actors.memory.Lruvec;
import io.faultline.actors.memory.NodeLists;
import org.jspecify.annotations.Nullable;

/** The pages of a cgroup under a user's {@link EvictionPolicy}. All count as inactive. */
final class UserLruvec implements Lruvec {

  /** The anonymous pages or the file pages. */
  static final class Pages {

    /** The pages that are queued in the policy. Only the policy knows their order. */
    final FrameList queued;

    /** Candidates that could not be evicted. They are put back when the scan is over. */
    final FrameList blocked;

    /** Candidates that can be freed once they have been written. */
    final FrameList writing;

    /** Candidates that have been written. Reclaim takes them first. */
    final FrameList written;

    /** Made when the first page is added. */
    @Nullable CheckedPolicy policy;

    /** Recent writes and refaults ({@code anon_cost}, {@code file_cost}). */
    long cost;

    private Pages(Frames frames, NodeLists.Share share) {
      queued = new FrameList(frames, share);
      blocked = new FrameList(frames, share);
      writing = new FrameList(frames, share);
      written = new FrameList(frames, share);
    }

    int size() {
      return queued.size() + blocked.size() + writing.size() + written.size();
    }
  }

  final Pages anon;
  final Pages file;

  /** How far the scans of anonymous pages are ahead of their share, in pages. */
  double anonAhead;

  UserLruvec(Frames frames, NodeLists.Share share) {
    anon = new Pages(frames, share);
    file = new Pages(frames, share);
  }

  static UserLruvec of(Group group) {
    return (UserLruvec) group.lruvec();
  }

  Pages type(boolean ofFiles) {
    return ofFiles ? file : anon;
  }

  /**
   * Adds to the cost of one type. Costs halve at a quarter of the pages, as in {@code
   * lru_note_cost}.
   */
  void noteCost(boolean ofFiles, int pages) {
    type(ofFiles).cost += pages;
    if (anon.cost + file.cost > (anon.size() + file.size()) / 4) {
      anon.cost /= 2;
      file.cost /= 2;
    }
  }

  @Override
  public int pages(boolean ofFiles) {
    return type(ofFiles).size();
  }

  @Override
  public int activePages(boolean ofFiles) {
    return 0;
  }

  @Override
  public void layOut(int frame) {
    anon.written.addTail(frame);
  }
}
