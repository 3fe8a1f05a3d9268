/** Reference data: markets and listed instruments. */
@NullMarked
package io.lockstep.venue.exchange.listing;

import org.jspecify.annotations.NullMarked;
