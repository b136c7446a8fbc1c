package io.faultline.actors.memory.lru;

import io.faultline.actors.memory.Frames;
import io.faultline.actors.memory.Group;
import io.faultline.actors.memory.Lruvec;
import io.faultline.actors.memory.NodeLists;

/** The generations of a cgroup's anonymous and file pages ({@code struct lru_gen_folio}). */
final class GenerationLruvec implements Lruvec {

  private final Frames frames;
  private final Generations anon;
  private final Generations file;

  GenerationLruvec(Frames frames, NodeLists.Share share) {
    this.frames = frames;
    anon = new Generations(frames, share);
    file = new Generations(frames, share);
  }

  static Generations anon(Group group) {
    return ((GenerationLruvec) group.lruvec()).anon;
  }

  static Generations file(Group group) {
    return ((GenerationLruvec) group.lruvec()).file;
  }

  static Generations generations(Group group, boolean ofFiles) {
    return ((GenerationLruvec) group.lruvec()).of(ofFiles);
  }

  private Generations of(boolean ofFiles) {
    return ofFiles ? file : anon;
  }

  @Override
  public int pages(boolean ofFiles) {
    return of(ofFiles).size();
  }

  @Override
  public int activePages(boolean ofFiles) {
    return of(ofFiles).active();
  }

  @Override
  public void layOut(int frame) {
    anon.addTail(frame, anon.minSeq());
  }

  @Override
  public void evictedBeforeStart() {
    anon.walkedBefore();
  }

  @Override
  public void pushedOut(long seed) {
    anon.chooseFilter(seed);
  }

  @Override
  public void resume(Lruvec pushedOut, boolean even) {
    GenerationLruvec other = (GenerationLruvec) pushedOut;
    anon.resume(other.anon, even);
    file.resume(other.file, even);
  }

  /** The place of a page is its distance from the youngest generation. */
  @Override
  public void moveToHead(int frame) {
    Generations own = of(frames.file(frame));
    own.moveToHead(frame, own.below(frame));
  }

  @Override
  public boolean isMisplaced(int frame) {
    return of(frames.file(frame)).isMisplaced(frame);
  }

  @Override
  public void landDrained() {
    anon.landDrained();
    file.landDrained();
  }

  @Override
  public int hideFloating() {
    return anon.hideFloating() + file.hideFloating();
  }

  @Override
  public void showFloating() {
    anon.showFloating();
    file.showFloating();
  }
}
