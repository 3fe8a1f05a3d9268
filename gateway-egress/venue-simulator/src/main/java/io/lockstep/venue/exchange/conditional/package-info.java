/** Orders that wait for a price or for another order: stops, algo orders and order lists. */
@NullMarked
package io.lockstep.venue.exchange.conditional;

import org.jspecify.annotations.NullMarked;
