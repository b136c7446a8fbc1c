/** Says what a capture shows about each thread, how well its replay agrees, and what to change. */
@NullMarked
package io.faultline.study.capture;

import org.jspecify.annotations.NullMarked;
