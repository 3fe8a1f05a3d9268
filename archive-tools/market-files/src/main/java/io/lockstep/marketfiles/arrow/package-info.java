/** Reads Arrow IPC files (Feather version 2) with flat columns, without native memory. */
@NullMarked
package io.lockstep.marketfiles.arrow;

import org.jspecify.annotations.NullMarked;
