/** Sweeps: their files, axes and points. */
@NullMarked
package io.faultline.config.sweep;

import org.jspecify.annotations.NullMarked;
