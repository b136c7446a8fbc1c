package io.faultline.config.diagnosis;

/**
 * A process and the memory that it holds.
 *
 * @param pid 0 if it is not known
 */
public record Occupant(String name, long pid, long residentBytes, long swapBytes) {}
