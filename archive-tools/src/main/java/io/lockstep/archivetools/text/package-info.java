/** Formatting for terminals and JSON. */
@NullMarked
package io.lockstep.archivetools.text;

import org.jspecify.annotations.NullMarked;
