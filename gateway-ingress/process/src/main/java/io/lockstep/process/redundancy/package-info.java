/** Decides from the processes' status whether a cell survives the loss of a machine. */
@NullMarked
package io.lockstep.process.redundancy;

import org.jspecify.annotations.NullMarked;
