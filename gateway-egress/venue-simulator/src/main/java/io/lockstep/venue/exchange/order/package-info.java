/** The terms of orders, their ids, trades and fees. */
@NullMarked
package io.lockstep.venue.exchange.order;

import org.jspecify.annotations.NullMarked;
