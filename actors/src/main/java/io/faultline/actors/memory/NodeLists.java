package io.faultline.actors.memory;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * The sizes of all cgroups' LRU lists together, as {@code node_page_state} returns them. A query
 * takes time only for the cgroups whose lists have changed since the last one.
 */
public final class NodeLists {

  /** One cgroup's part of the sums. Its lists report their changes here. */
  public final class Share {
    private final Group group;
    private boolean stale;
    private int ofInactiveAnon;
    private int ofInactiveFile;
    private int ofFile;

    private Share(Group group) {
      this.group = group;
    }

    public void changed() {
      if (!stale) {
        stale = true;
        staleShares.add(this);
      }
    }

    private void count() {
      stale = false;
      inactiveAnon -= ofInactiveAnon;
      inactiveFile -= ofInactiveFile;
      file -= ofFile;
      ofInactiveAnon = group.inactivePages();
      ofFile = group.filePages();
      ofInactiveFile = ofFile - group.activeFilePages();
      inactiveAnon += ofInactiveAnon;
      inactiveFile += ofInactiveFile;
      file += ofFile;
      for (int i = 0; i < watchers.size(); i++) {
        watchers.get(i).set(group.index());
      }
    }
  }

  private final List<Share> staleShares = new ArrayList<>();
  private final List<BitSet> watchers = new ArrayList<>();
  private long inactiveAnon;
  private long inactiveFile;
  private long file;

  Share shareOf(Group group) {
    return new Share(group);
  }

  /**
   * Returns a set to which {@link #catchUp} adds the index of each cgroup that has changed. At
   * first it has all of them.
   */
  public BitSet watch(int groups) {
    BitSet changed = new BitSet();
    changed.set(0, groups);
    watchers.add(changed);
    return changed;
  }

  public void catchUp() {
    for (int i = 0; i < staleShares.size(); i++) {
      staleShares.get(i).count();
    }
    staleShares.clear();
  }

  public long inactiveAnon() {
    catchUp();
    return inactiveAnon;
  }

  public long inactiveFile() {
    catchUp();
    return inactiveFile;
  }

  public long file() {
    catchUp();
    return file;
  }
}
