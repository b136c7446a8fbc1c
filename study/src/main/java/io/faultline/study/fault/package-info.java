/**
 * Finds swap faults in the observations of a run, and describes them for a sequence diagram. Read
 * {@link io.faultline.study.fault.FaultSearch} first.
 */
@NullMarked
package io.faultline.study.fault;

import org.jspecify.annotations.NullMarked;
