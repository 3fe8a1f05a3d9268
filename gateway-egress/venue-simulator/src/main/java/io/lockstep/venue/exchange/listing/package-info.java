/** Reference data: markets, listed instruments and fees. */
@NullMarked
package io.lockstep.venue.exchange.listing;

import org.jspecify.annotations.NullMarked;
