/** The state that the ledger's facts add up to: balances, positions, orders, transfers and funding. */
@NullMarked
package io.lockstep.venue.exchange.account;

import org.jspecify.annotations.NullMarked;
