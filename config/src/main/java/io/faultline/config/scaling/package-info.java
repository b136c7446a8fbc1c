/** Scaling an experiment to a smaller machine. */
@NullMarked
package io.faultline.config.scaling;

import org.jspecify.annotations.NullMarked;
