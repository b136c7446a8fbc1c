/**
 * The LRU policies, which decide what reclaim looks at next. Each owns its lists and the state of
 * its scans. They implement the interfaces of {@code io.faultline.actors.memory}, which does not
 * depend on this package.
 */
@NullMarked
package io.faultline.actors.memory.lru;

import org.jspecify.annotations.NullMarked;
