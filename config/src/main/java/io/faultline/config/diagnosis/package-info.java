/** What is wrong with the memory of a real machine, from its figures and logs alone. */
@NullMarked
package io.faultline.config.diagnosis;

import org.jspecify.annotations.NullMarked;
