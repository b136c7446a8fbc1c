/** Says what a capture shows about each thread, and how well its replay agrees. */
@NullMarked
package io.faultline.study.capture;

import org.jspecify.annotations.NullMarked;
