/** The append-only ledger of facts. */
@NullMarked
package io.lockstep.venue.exchange.ledger;

import org.jspecify.annotations.NullMarked;
