package io.faultline.actors.vma;

import io.faultline.protocol.TaskMessage.Served;

/**
 * A page that was swapped in and is not mapped yet.
 *
 * @param frame frame that holds it
 * @param slotKept whether it is still in the swap cache
 * @param content tag of what it holds
 * @param served how it came
 */
record SwappedIn(int frame, boolean slotKept, int content, Served served) {}
