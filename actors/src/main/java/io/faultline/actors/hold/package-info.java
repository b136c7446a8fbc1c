/** Holds threads at the points where Linux can preempt them, for schedules and for tests. */
@NullMarked
package io.faultline.actors.hold;

import org.jspecify.annotations.NullMarked;
