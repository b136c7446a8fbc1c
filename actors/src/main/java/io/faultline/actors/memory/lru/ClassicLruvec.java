package io.faultline.actors.memory.lru;

import io.faultline.actors.memory.FrameList;
import io.faultline.actors.memory.Frames;
import io.faultline.actors.memory.Group;
import io.faultline.actors.memory.Lruvec;
import io.faultline.actors.memory.NodeLists;

/** The inactive and active lists of a cgroup, for anonymous pages and for file pages. */
final class ClassicLruvec implements Lruvec {

  private final Frames frames;
  private final ListPair anon;
  private final ListPair file;

  ClassicLruvec(Frames frames, NodeLists.Share share) {
    this.frames = frames;
    anon = new ListPair(frames, share);
    file = new ListPair(frames, share);
  }

  static ListPair anon(Group group) {
    return ((ClassicLruvec) group.lruvec()).anon;
  }

  static ListPair file(Group group) {
    return ((ClassicLruvec) group.lruvec()).file;
  }

  private ListPair lists(boolean ofFiles) {
    return ofFiles ? file : anon;
  }

  @Override
  public int pages(boolean ofFiles) {
    return lists(ofFiles).size();
  }

  @Override
  public int activePages(boolean ofFiles) {
    return lists(ofFiles).active().size();
  }

  @Override
  public void layOut(int frame) {
    anon.inactive().addTail(frame);
  }

  @Override
  public int hide(int frame) {
    FrameList list = frames.list(frame);
    list.remove(frame);
    return list == lists(frames.file(frame)).active() ? 1 : 0;
  }

  @Override
  public void unhide(int frame, int place) {
    ListPair pair = lists(frames.file(frame));
    (place == 1 ? pair.active() : pair.inactive()).addHead(frame);
  }
}
