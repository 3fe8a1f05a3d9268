/** Worlds in which strategies, a bot and an operator hold positions with stops, and the invariants of those positions. */
@NullMarked
package io.lockstep.simulation.positions;

import org.jspecify.annotations.NullMarked;
