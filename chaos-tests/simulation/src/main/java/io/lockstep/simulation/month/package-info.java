/** Worlds that last a month, with the ordinary events of an exchange and of its account holder. */
@NullMarked
package io.lockstep.simulation.month;

import org.jspecify.annotations.NullMarked;
