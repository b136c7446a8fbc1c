/**
 * Tables by swap slot or by page of a device, which take memory only where they are used. They are
 * mutable, so each has one owner and is never part of a message.
 */
@NullMarked
package io.faultline.protocol.table;

import org.jspecify.annotations.NullMarked;
