/** Perpetual contracts: mark prices, margin, funding and liquidation. */
@NullMarked
package io.lockstep.venue.exchange.margin;

import org.jspecify.annotations.NullMarked;
