package io.faultline.trace;

import io.faultline.trace.CapturedLayout.Page;
import io.faultline.trace.CapturedLayout.Place;
import io.faultline.trace.SwapIn.Slot;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/** A growing list of pages, packed into arrays. The layout of a large capture has millions. */
final class PageList extends AbstractList<Page> implements RandomAccess {
  private static final List<Place> PLACES = List.of(Place.values());
  private static final int CHUNK = 4096;
  private static final long NO_SLOT = -1;

  /** Two words for each page: its number, mapping and place, and then its slot. */
  private final List<long[]> chunks = new ArrayList<>();

  private int size;

  @Override
  public boolean add(Page page) {
    if (size % CHUNK == 0) {
      chunks.add(new long[2 * CHUNK]);
    }
    store(size++, page);
    return true;
  }

  @Override
  public Page set(int index, Page page) {
    Page former = get(index);
    store(index, page);
    return former;
  }

  private void store(int index, Page page) {
    long[] chunk = chunks.get(index / CHUNK);
    int at = 2 * (index % CHUNK);
    Slot slot = page.slot();
    int kind = page.mapping() * PLACES.size() + PLACES.indexOf(page.place());
    chunk[at] = ((long) page.page() << Integer.SIZE) + kind;
    chunk[at + 1] = slot == null ? NO_SLOT : slot.packed();
  }

  @Override
  public Page get(int index) {
    long[] chunk = chunks.get(Objects.checkIndex(index, size) / CHUNK);
    int at = 2 * (index % CHUNK);
    int kind = (int) chunk[at];
    return new Page(
        kind / PLACES.size(),
        (int) (chunk[at] >> Integer.SIZE),
        chunk[at + 1] == NO_SLOT ? null : Slot.unpacked(chunk[at + 1]),
        PLACES.get(kind % PLACES.size()));
  }

  @Override
  public int size() {
    return size;
  }
}
