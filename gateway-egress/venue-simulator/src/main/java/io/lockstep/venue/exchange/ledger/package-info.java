/** The append-only ledger of facts, and the state that is rebuilt from it. */
@NullMarked
package io.lockstep.venue.exchange.ledger;

import org.jspecify.annotations.NullMarked;
