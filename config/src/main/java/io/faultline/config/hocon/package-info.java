/** Reading and printing HOCON: files, includes, defaults, units and error messages. */
@NullMarked
package io.faultline.config.hocon;

import org.jspecify.annotations.NullMarked;
