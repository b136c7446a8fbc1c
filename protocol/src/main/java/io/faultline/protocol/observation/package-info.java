/**
 * Stable records of what the actors of a machine receive and answer. Read {@link
 * io.faultline.protocol.observation.Observation} first.
 *
 * <p>A record gets no new component. The interfaces are not sealed, because a release may add
 * records.
 */
@NullMarked
package io.faultline.protocol.observation;

import org.jspecify.annotations.NullMarked;
