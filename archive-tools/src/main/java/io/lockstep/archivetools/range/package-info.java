/** Log positions and times as users write them, and their resolution to a range of the log. */
@NullMarked
package io.lockstep.archivetools.range;

import org.jspecify.annotations.NullMarked;
