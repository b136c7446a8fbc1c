package io.faultline.config;

/**
 * A process and the memory that it holds.
 *
 * @param pid 0 if it is not known
 * @param swapBytes the bytes that are known to be in swap
 * @param swapKnown false if the evidence does not say how much is in swap
 */
public record Occupant(
    String name, long pid, long residentBytes, long swapBytes, boolean swapKnown) {

  public Occupant(String name, long pid, long residentBytes, long swapBytes) {
    this(name, pid, residentBytes, swapBytes, true);
  }
}
