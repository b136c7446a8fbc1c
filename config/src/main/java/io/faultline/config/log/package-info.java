/** Finds the kills in the logs of the kernel, of systemd and of other daemons. */
@NullMarked
package io.faultline.config.log;

import org.jspecify.annotations.NullMarked;
