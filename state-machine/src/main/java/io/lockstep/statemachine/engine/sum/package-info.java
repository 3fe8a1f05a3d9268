/** Sums over shards, such as exposure and margin. Their cached terms are derived from the engine's state, and are in no snapshot. */
@NullMarked
package io.lockstep.statemachine.engine.sum;

import org.jspecify.annotations.NullMarked;
