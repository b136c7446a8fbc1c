package io.faultline.actors.memory;

/**
 * Stands in for the buddy allocator: whether free memory has a contiguous block is drawn at random
 * for each attempt to allocate a large folio.
 *
 * @param chance that it has one, 0 to 1
 */
public record FreeBlocks(double chance, long seed) {

  /** Free memory that is not fragmented. */
  public static final FreeBlocks ALWAYS = new FreeBlocks(1, 0);
}
