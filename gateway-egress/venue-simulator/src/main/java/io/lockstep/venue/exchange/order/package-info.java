/** Orders, their terms and states, and their trades. */
@NullMarked
package io.lockstep.venue.exchange.order;

import org.jspecify.annotations.NullMarked;
