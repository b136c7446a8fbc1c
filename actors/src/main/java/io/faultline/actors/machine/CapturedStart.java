package io.faultline.actors.machine;

import io.faultline.actors.readahead.VmaReadahead;
import io.faultline.actors.vma.VmaState;
import io.faultline.actors.zswap.ZswapPool;
import io.faultline.config.CaptureExperiment;
import io.faultline.protocol.SwapEntry;
import io.faultline.trace.Capture;
import io.faultline.trace.CapturedLayout.Page;
import io.faultline.trace.CapturedLayout.Place;
import io.faultline.trace.CapturedMapping;
import io.faultline.trace.SwapIn;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeSet;

/** Puts the pages of a machine where they were when its capture began. */
final class CapturedStart {
  private final MachineState state;
  private final Capture capture;
  private final List<VmaState> ofMapping = new ArrayList<>();
  private final int[] areas = new int[Capture.MOST_AREAS];

  CapturedStart(MachineState state, Capture capture) {
    this.state = state;
    this.capture = capture;
    Iterator<MachineState.Range> anonymous = state.rangesOfProcess.get(0).iterator();
    Iterator<MachineState.Range> objects = state.tracedObjects(0).iterator();
    capture
        .mappings()
        .forEach(
            mapping ->
                ofMapping.add(
                    state.vmas.get((mapping.shmem() ? objects : anonymous).next().vma())));
    Indexes names = new Indexes(state.areas, area -> area.spec().name());
    capture.facts().areas().forEach(area -> areas[area] = names.of(CaptureExperiment.area(area)));
  }

  void layOut() {
    capture.layout().pages().forEach(this::layOut);
    Layout.resumeScans(state);
    for (int mapping = 0; mapping < capture.capturedMappings().size(); mapping++) {
      setReadahead(ofMapping.get(mapping), capture.capturedMappings().get(mapping));
    }
    int group = ofMapping.get(0).group();
    ZswapPool zswap = state.zswap;
    state.memory.layOutPools(
        state.swapCache.charges().zramPages(),
        zswap == null ? 0 : zswap.frames(),
        group,
        zswap == null ? 0 : zswap.chargedPages(group));
  }

  /** A first window of one page shows a state without hits, and a large one shows many. */
  private static void setReadahead(VmaState vma, CapturedMapping mapping) {
    for (int word : new TreeSet<>(mapping.processes().values())) {
      int window = mapping.firstWindows().get(word);
      if (window == 1 || window > CapturedMapping.FRESH_WINDOW) {
        vma.revertReadahead(word, VmaReadahead.pack(0, 1, Math.max(0, window - 2)));
      }
    }
  }

  private void layOut(Page page) {
    VmaState vma = ofMapping.get(page.mapping());
    SwapIn.Slot slot = page.slot();
    if (slot == null) {
      vma.table()
          .mapNew(
              page.page(), state.memory.layOutMapped(vma.group(), vma.vma(), page.page()), false);
      return;
    }
    long entry = SwapEntry.of(areas[slot.area()], slot.offset());
    Layout.layOut(state, vma, page.page(), entry);
    int content = vma.table().tag(page.page());
    if (page.place() == Place.ZSWAP
        && state.zswap != null
        && state.zswap.layOut(entry, content, vma.group())) {
      state.swapCache.slots().setInZswap(entry, true);
      return;
    }
    state.swapCache.charges().layOut(entry, content);
    if (page.place() == Place.SWAP_CACHE || page.place() == Place.READ_AHEAD) {
      Layout.keepCached(state, entry);
    }
    if (page.place() == Place.READ_AHEAD) {
      state.swapCache.slots().layOutReadahead(entry);
    }
  }
}
