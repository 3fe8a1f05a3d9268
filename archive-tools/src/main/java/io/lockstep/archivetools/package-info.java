/** The main classes of the read-only tools for log and wire journal files. */
@NullMarked
package io.lockstep.archivetools;

import org.jspecify.annotations.NullMarked;
