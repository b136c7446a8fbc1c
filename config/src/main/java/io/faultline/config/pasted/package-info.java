/** Making an experiment from the pasted command output and configuration files of a machine. */
@NullMarked
package io.faultline.config.pasted;

import org.jspecify.annotations.NullMarked;
