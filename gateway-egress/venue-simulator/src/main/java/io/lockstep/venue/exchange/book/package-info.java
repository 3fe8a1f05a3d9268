/** Order books and matching, and the market's trades and candles. */
@NullMarked
package io.lockstep.venue.exchange.book;

import org.jspecify.annotations.NullMarked;
