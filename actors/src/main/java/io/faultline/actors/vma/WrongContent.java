package io.faultline.actors.vma;

/**
 * A page came back from swap with other content than was last written to it.
 *
 * @param page counted from the first page of the VMA
 * @param entry the slot that it came from
 * @param nanos when it was mapped, counted from the start of the measured phase once that has begun
 */
public record WrongContent(int page, long entry, long nanos) {}
