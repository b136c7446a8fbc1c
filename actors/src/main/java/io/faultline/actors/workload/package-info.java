/**
 * The programs that run on the machine, and the OOM killer. Start with {@link Process} and its
 * {@link Task}, which executes the steps of a {@link Program}. Patterns, traces and builds supply
 * those steps. {@link OomKiller} chooses the process to kill.
 */
@NullMarked
package io.faultline.actors.workload;

import org.jspecify.annotations.NullMarked;
