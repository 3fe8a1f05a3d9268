/** Prints and filters log entries for {@code archive log}. */
@NullMarked
package io.lockstep.archivetools.print;

import org.jspecify.annotations.NullMarked;
