package io.faultline.actors.swap;

import akka.actor.typed.ActorRef;
import io.faultline.actors.observe.Vmstat;
import io.faultline.actors.observe.VmstatItem;
import io.faultline.actors.swap.SwapCache.AtOnce;
import io.faultline.actors.swap.SwapCache.Backing;
import io.faultline.actors.swap.SwapCache.Readahead;
import io.faultline.actors.swap.SwapCache.Surroundings;
import io.faultline.protocol.BlockDeviceMessage.Read;
import io.faultline.protocol.BlockDeviceMessage.Write;
import io.faultline.protocol.ReadaheadMessage.SwappedOut;
import io.faultline.protocol.SwapCacheMessage;
import io.faultline.protocol.SwapEntry;
import io.faultline.protocol.Writers;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes pages at the devices of their swap areas, as {@code mm/page_io.c} does. The
 * slots of a plug become one request for each device.
 */
final class PageIo {

  private static final int[] NO_CONTENTS = {};
  private static final int REQUEST_FOLIOS = 32;

  private final PlugTable plugs;
  private final SlotTable slots;
  private final Vmstat vmstat;
  private final Backing[] areas;
  private final ZramPostProcessing zram;
  private final Readahead readahead;
  private final ActorRef<SwapCacheMessage> self;

  PageIo(
      SwapCacheState state,
      ZramPostProcessing zram,
      Surroundings outside,
      ActorRef<SwapCacheMessage> self) {
    this.plugs = state.plugs();
    this.slots = state.slots();
    this.vmstat = state.vmstat();
    this.areas = outside.areas().toArray(Backing[]::new);
    this.readahead = outside.readahead();
    this.zram = zram;
    this.self = self;
  }

  /** Whether reading a slot takes a block request. */
  boolean isOnDrive(long entry) {
    return atOnce(entry) == null && !slots.inZswap(entry);
  }

  /** How the device of a slot answers at once; null if requests queue there. */
  @Nullable AtOnce atOnce(long entry) {
    return areas[SwapEntry.area(entry)].atOnce();
  }

  /**
   * Reads pages from their devices.
   *
   * @param request number of a plug that holds exactly these pages
   */
  void read(int request, long[] entries) {
    vmstat.count(VmstatItem.PSWPIN, entries.length);
    vmstat.count(VmstatItem.NRSWPIN, requests(entries, REQUEST_FOLIOS));
    if (ByArea.isOne(entries)) {
      readAt(SwapEntry.area(entries[0]), request, entries);
      return;
    }
    plugs.completed(request, entries.length);
    ByArea.split(
        entries,
        NO_CONTENTS,
        (area, slotsThere, none) ->
            readAt(
                area,
                plugs.open(PlugInFlight.atDevice(slotsThere), slotsThere.length),
                slotsThere));
  }

  private void readAt(int area, int request, long[] entries) {
    Backing backing = areas[area];
    int[] pages = pagesOnDevice(entries, backing.firstPage());
    ZramIo postProcessed = zram.io(area);
    if (postProcessed == null) {
      backing.device().tell(new Read(request, pages, self));
    } else {
      postProcessed.read(new Read(request, pages, self), slots.reader(entries[0]));
    }
  }

  /** Whether the read of a slot on zram waits for the backing device. */
  boolean waitsForDrive(long entry) {
    int area = SwapEntry.area(entry);
    ZramIo postProcessed = zram.io(area);
    return postProcessed != null
        && postProcessed.waitsForDrive(areas[area].firstPage() + SwapEntry.slot(entry));
  }

  /** Writes pages for a reclaim, which does not wait for a device that answers at once. */
  void write(long[] entries, int[] contents, int job) {
    submit(entries, contents, job, false);
  }

  /** Writes pages from zswap for one of the {@link Writers}. */
  void writeBack(long[] entries, int[] contents, int writer) {
    submit(entries, contents, writer, true);
  }

  private void submit(long[] entries, int[] contents, int writer, boolean awaited) {
    vmstat.count(VmstatItem.PSWPOUT, entries.length);
    if (readahead.evictions()) {
      readahead.statistics().tellOfEviction(new SwappedOut(entries.length));
    }
    ByArea.split(
        entries,
        contents,
        (area, slotsThere, tags) -> writeAt(area, slotsThere, tags, writer, awaited));
  }

  private void writeAt(int area, long[] entries, int[] contents, int writer, boolean awaited) {
    boolean stored = !awaited && areas[area].atOnce() != null;
    PlugInFlight plug = stored ? PlugInFlight.stored(entries) : PlugInFlight.atDevice(entries);
    int request = plugs.open(plug, entries.length);
    Backing backing = areas[area];
    int[] pages = pagesOnDevice(entries, backing.firstPage());
    vmstat.count(
        VmstatItem.NRSWPOUT, requests(entries, backing.atOnce() == null ? REQUEST_FOLIOS : 1));
    ZramIo postProcessed = zram.io(area);
    if (postProcessed != null) {
      postProcessed.accessed(pages);
    }
    backing.device().tell(new Write(request, pages, contents, writer, self));
  }

  /** The CPU time of writing a folio at once. */
  long writeNanos(AtOnce atOnce, int[] contents, int from, int to) {
    long nanos = 0;
    for (int i = from; i < to; i++) {
      nanos += atOnce.writeNanos().applyAsLong(contents[i]);
    }
    return nanos;
  }

  /** {@code swap_add_folio} of v7.3: a folio joins the request before if its slots follow. */
  private int requests(long[] entries, int mostFolios) {
    int requests = 0;
    int folios = 0;
    for (int i = 0; i < entries.length; i += slots.folioPages(entries[i])) {
      if (i == 0 || entries[i] != entries[i - 1] + 1 || folios == mostFolios) {
        requests++;
        folios = 0;
      }
      folios++;
    }
    return requests;
  }

  private static int[] pagesOnDevice(long[] entries, int firstPage) {
    int[] pages = new int[entries.length];
    for (int i = 0; i < pages.length; i++) {
      pages[i] = firstPage + SwapEntry.slot(entries[i]);
    }
    return pages;
  }

  /** What makes the slot of a plug's page of its address on the device: they lie in one area. */
  long entryOffset(PlugInFlight plug) {
    int area = SwapEntry.area(plug.entries()[0]);
    return SwapEntry.of(area, 0) - areas[area].firstPage();
  }
}
