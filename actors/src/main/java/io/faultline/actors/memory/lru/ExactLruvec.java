package io.faultline.actors.memory.lru;

import io.faultline.actors.memory.FrameList;
import io.faultline.actors.memory.Frames;
import io.faultline.actors.memory.Group;
import io.faultline.actors.memory.Lruvec;
import io.faultline.actors.memory.NodeLists;

/** The anonymous pages of a cgroup in the order of their last access. All count as inactive. */
final class ExactLruvec implements Lruvec {

  private final FrameList list;

  ExactLruvec(Frames frames, NodeLists.Share share) {
    list = new FrameList(frames, share);
  }

  static FrameList list(Group group) {
    return ((ExactLruvec) group.lruvec()).list;
  }

  @Override
  public int pages(boolean file) {
    return file ? 0 : list.size();
  }

  @Override
  public int activePages(boolean file) {
    return 0;
  }

  @Override
  public void layOut(int frame) {
    list.addTail(frame);
  }
}
