/** Simulates log loss, restores and gateway power cuts, with strategies and a reader. */
@NullMarked
package io.lockstep.simulation.recovery;

import org.jspecify.annotations.NullMarked;
