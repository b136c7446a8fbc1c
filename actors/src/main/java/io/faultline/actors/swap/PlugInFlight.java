package io.faultline.actors.swap;

import io.faultline.protocol.SwapCacheMessage.LookupFolio;
import io.faultline.protocol.SwapCacheMessage.WriteBack;
import io.faultline.protocol.SwapFault;
import org.jspecify.annotations.Nullable;

/**
 * Slots on their way to or from a device.
 *
 * @param entries the slots
 * @param fault the fault whose window this is; null if it is nobody's
 * @param asleep whether the faulting task has given up its processor already
 * @param alone whether the fault reads its page alone, without a window
 * @param writeback the page that zswap writes back here; null if it does not
 * @param stored whether the pages are as good as written, so that nobody waits for them
 * @param folio the lookup whose large folio these pages are; null if they are single pages
 */
record PlugInFlight(
    long[] entries,
    @Nullable SwapFault fault,
    boolean asleep,
    boolean alone,
    @Nullable WriteBack writeback,
    boolean stored,
    @Nullable LookupFolio folio) {

  PlugInFlight(long[] entries, @Nullable SwapFault fault, boolean asleep, boolean alone) {
    this(entries, fault, asleep, alone, null, false, null);
  }

  static PlugInFlight ofFolio(long[] entries, LookupFolio lookup) {
    return new PlugInFlight(entries, lookup.fault(), false, true, null, false, lookup);
  }

  static PlugInFlight writingBack(WriteBack asked) {
    return new PlugInFlight(new long[] {asked.entry()}, null, false, false, asked, false, null);
  }

  boolean prefetches() {
    return fault != null && fault.prefetches();
  }

  boolean writesBack() {
    return writeback != null;
  }

  static PlugInFlight stored(long[] entries) {
    return new PlugInFlight(entries, null, false, false, null, true, null);
  }

  static PlugInFlight atDevice(long[] entries) {
    return new PlugInFlight(entries, null, false, false);
  }
}
