package io.faultline.config;

/**
 * A process and the memory that it holds.
 *
 * @param pid 0 if it is not known
 */
public record Occupant(String name, long pid, long residentBytes, long swapBytes) {}
