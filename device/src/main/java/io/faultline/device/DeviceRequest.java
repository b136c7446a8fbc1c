package io.faultline.device;

import org.jspecify.annotations.Nullable;

/**
 * A run of adjacent pages that a device moves at once: what is left of a plug's single pages after
 * merging. Made and changed by {@link DeviceQueue} and its scheduler alone.
 *
 * @param <P> what the asker calls a plug
 */
public final class DeviceRequest<P> {

  final P plug;
  final int[] plugPages;
  final int firstPage;
  final int pages;
  final int @Nullable [] contents;

  /** When it was submitted, or when a scheduler passed it on to the device. */
  long waitsSince;

  /** The request that a scheduler has joined to the end of this one. */
  @Nullable DeviceRequest<P> merged;

  /** The request that writeback throttling counts this write as a part of. */
  WritebackThrottle.@Nullable Merged<P> throttledAs;

  /** Of the first of joined requests: the pages of all. */
  int mergedPages;

  /** Whether it ends with an I/O error, which also applies to the requests merged into it. */
  boolean failed;

  /** The next request of the same plug that started and ends in the same instants as this one. */
  @Nullable DeviceRequest<P> together;

  DeviceRequest(
      P plug,
      int[] plugPages,
      int firstPage,
      int pages,
      int @Nullable [] contents,
      long submittedNanos) {
    this.plug = plug;
    this.plugPages = plugPages;
    this.firstPage = firstPage;
    this.pages = pages;
    this.contents = contents;
    this.waitsSince = submittedNanos;
    this.mergedPages = pages;
  }

  /** The plug that this request came in. */
  public P plug() {
    return plug;
  }

  /** The next part of a merged request, which has ended too and needs its own answer. */
  public @Nullable DeviceRequest<P> merged() {
    return merged;
  }

  /** Whether the request writes. */
  public boolean write() {
    return contents != null;
  }

  /**
   * The addresses of this request and of those that ended together with it, in pages. Ascending
   * within a request; if they are the whole plug, the plug's own array.
   */
  public int[] pages() {
    int count = 0;
    for (DeviceRequest<P> each = this; each != null; each = each.together) {
      count += each.pages;
    }
    if (count == plugPages.length) {
      return plugPages;
    }
    int[] all = new int[count];
    int filled = 0;
    for (DeviceRequest<P> each = this; each != null; each = each.together) {
      for (int i = 0; i < each.pages; i++) {
        all[filled++] = each.firstPage + i;
      }
    }
    return all;
  }
}
