/** Accounts: balances, positions, settings, transfers and history queries. */
@NullMarked
package io.lockstep.venue.exchange.account;

import org.jspecify.annotations.NullMarked;
