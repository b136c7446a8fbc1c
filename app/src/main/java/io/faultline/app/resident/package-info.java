/**
 * A JVM that stays for the next command ({@code FAULTLINE_RESIDENT=1}). Start with {@link
 * Resident}. Its client is {@code tools/resident/client.sh}, which describes the files that they
 * share.
 *
 * <p>The JVM serves only commands that would inherit what it has inherited, such as its directory
 * and environment. It declines a command that needs a process of its own. If a command cannot be
 * cleaned up after, the JVM ends with it, as an ordinary one does.
 */
@NullMarked
package io.faultline.app.resident;

import org.jspecify.annotations.NullMarked;
