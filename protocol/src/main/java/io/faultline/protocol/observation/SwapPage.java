package io.faultline.protocol.observation;

/**
 * A page and its swap slot.
 *
 * @param vma its memory area, such as {@code p.v}, or its tmpfs object; empty if no page table has
 *     referred to the slot since watching began
 * @param index the index of the page in that area, from 0; -1 if {@code vma} is empty
 * @param area the index of the swap area, from 0
 * @param slot the offset in the swap area, from 1
 */
public record SwapPage(String vma, int index, int area, int slot) {}
