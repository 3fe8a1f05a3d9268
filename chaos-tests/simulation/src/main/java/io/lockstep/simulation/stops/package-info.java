/**
 * Checks the ten rules of {@code ops/docs/trading/stops.md} from a user's point of view. It reads requests, responses, order events, the
 * list of positions with its alerts, and the venue's orders. It uses no class of the engine.
 */
@NullMarked
package io.lockstep.simulation.stops;

import org.jspecify.annotations.NullMarked;
