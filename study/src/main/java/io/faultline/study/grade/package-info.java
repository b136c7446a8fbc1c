/** How far a verdict can be trusted on a real kernel. */
@NullMarked
package io.faultline.study.grade;

import org.jspecify.annotations.NullMarked;
