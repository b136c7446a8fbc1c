/** The exact definition of every access pattern, and the random generator that they use. */
@NullMarked
package io.faultline.config.pattern;

import org.jspecify.annotations.NullMarked;
