package io.faultline.protocol.observation;

import java.util.List;

/** An observation of zswap. Its actor is {@code zswap}. */
public interface ZswapEvent extends Observation {
  /** The swap cache offers pages. The answers are {@link Stored} and {@link Rejected}. */
  record Store(long nanos, String actor, List<SwapPage> pages) implements ZswapEvent {}

  /** Zswap has compressed at least one page. */
  record Stored(long nanos, String actor, List<SwapPage> pages) implements ZswapEvent {}

  /** Zswap has not taken at least one page. */
  record Rejected(long nanos, String actor, List<SwapPage> pages) implements ZswapEvent {}

  /** The swap cache asks for pages. The answer is {@link Loaded} or {@link Missed}. */
  record Load(long nanos, String actor, List<SwapPage> pages) implements ZswapEvent {}

  /**
   * Zswap has decompressed at least one page.
   *
   * @param missing the other pages of the request, which must come from a drive
   */
  record Loaded(long nanos, String actor, List<SwapPage> pages, List<SwapPage> missing)
      implements ZswapEvent {}

  /** Zswap has none of the requested pages. */
  record Missed(long nanos, String actor, List<SwapPage> pages) implements ZswapEvent {}

  /** Zswap has given up a page, which the swap cache now writes to its drive. */
  record WrittenBack(long nanos, String actor, SwapPage page) implements ZswapEvent {
    @Override
    public List<SwapPage> pages() {
      return List.of(page);
    }
  }

  /** The swap cache reports that the contents of a slot are obsolete. Zswap may not have them. */
  record Invalidate(long nanos, String actor, SwapPage page) implements ZswapEvent {
    @Override
    public List<SwapPage> pages() {
      return List.of(page);
    }
  }
}
