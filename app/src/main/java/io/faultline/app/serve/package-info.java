/**
 * {@code faultline serve}: the server of the page whose sources are in {@code app/src/page}.
 *
 * <p>It keeps nothing between requests. A run repeats to the bit, so whatever else the page wants
 * to know of one, its single decisions or its report, is had by running it again.
 */
@NullMarked
package io.faultline.app.serve;

import org.jspecify.annotations.NullMarked;
