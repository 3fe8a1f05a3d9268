/** Margin and liquidation of perpetual contracts. */
@NullMarked
package io.lockstep.venue.exchange.margin;

import org.jspecify.annotations.NullMarked;
