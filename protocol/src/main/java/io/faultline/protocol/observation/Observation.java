package io.faultline.protocol.observation;

import java.util.List;

/**
 * Something that an actor has received or answered. An observation is not a message of the machine,
 * so making it changes nothing in the run.
 */
public interface Observation {
  /** Virtual nanoseconds since the measured phase began. */
  long nanos();

  /** The actor's name, such as {@code zswap}, {@code vma-p.v} or {@code device-d}. */
  String actor();

  /** The pages with a swap slot that this is about. */
  default List<SwapPage> pages() {
    return List.of();
  }

  /**
   * Whether this is about a page.
   *
   * @param vma a memory area such as {@code p.v}, or a tmpfs object
   * @param index the index of the page in it, from 0
   */
  default boolean concerns(String vma, int index) {
    return pages().stream().anyMatch(page -> page.vma().equals(vma) && page.index() == index);
  }
}
