package io.faultline.actors.zswap;

import io.faultline.protocol.Heads;
import io.faultline.protocol.ZswapMessage.Store;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The stores of a batch, page after page: one may have to wait for an entry to be written back. */
final class Storing {

  final Store asked;
  final boolean[] stored;

  /** Makes room for the next page; null if it needs none so far. */
  @Nullable Walk walk;

  private int next;

  /** The first page of the folio that the next page is in. */
  private int folio;

  private long cpuNanos;

  Storing(Store asked) {
    this.asked = asked;
    this.stored = new boolean[asked.entries().length];
  }

  /** Whether the next page is the first of its folio. */
  boolean beginsFolio() {
    return next == folio;
  }

  boolean isLarge() {
    return Heads.end(asked.heads(), folio) - folio > 1;
  }

  /** The slots of the present folio. */
  long[] slotsOfFolio() {
    return Arrays.copyOfRange(asked.entries(), folio, Heads.end(asked.heads(), folio));
  }

  /** The pages of the present folio that have been stored. */
  int storedOfFolio() {
    return next - folio;
  }

  boolean isOver() {
    return next == stored.length;
  }

  long slot() {
    return asked.entries()[next];
  }

  int content() {
    return asked.contents()[next];
  }

  int group() {
    return asked.groups()[next];
  }

  /** Reclaim pays for an entry that was written back for the page. */
  void spent(long nanos) {
    cpuNanos += nanos;
  }

  /** The page is dealt with. If it was not stored, that holds for its whole folio. */
  void done(boolean isStored, long nanos) {
    if (isStored) {
      stored[next++] = true;
    } else {
      next = Heads.end(asked.heads(), folio);
      Arrays.fill(stored, folio, next, false);
    }
    folio = isOver() || asked.heads()[next] != asked.heads()[folio] ? next : folio;
    walk = null;
    cpuNanos += nanos;
  }

  long cpuNanos() {
    return cpuNanos;
  }
}
