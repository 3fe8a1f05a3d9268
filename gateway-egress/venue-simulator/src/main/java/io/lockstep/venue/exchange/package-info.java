/**
 * The simulated exchange, without sockets, threads or clocks. The caller supplies the time, the market data and the requests,
 * and delivers the responses.
 *
 * <p>Each sub-package uses only those after it: entry, service, margin, book, account, order, ledger, request, listing, common.
 */
@NullMarked
package io.lockstep.venue.exchange;

import org.jspecify.annotations.NullMarked;
