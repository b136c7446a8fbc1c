/**
 * An experiment as data: its records, the presets and the kernel versions.
 *
 * <p>Sizes are whole pages of 4096 bytes, times are nanoseconds of virtual time.
 */
@NullMarked
package io.faultline.config;

import org.jspecify.annotations.NullMarked;
