/** Worlds in which a hedged position spans two exchanges that fail separately. */
@NullMarked
package io.lockstep.simulation.hedge;

import org.jspecify.annotations.NullMarked;
