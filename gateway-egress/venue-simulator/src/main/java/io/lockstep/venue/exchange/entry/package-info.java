/** Order entry: validates, places, triggers, amends, cancels and expires orders. */
@NullMarked
package io.lockstep.venue.exchange.entry;

import org.jspecify.annotations.NullMarked;
