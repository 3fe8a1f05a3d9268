/**
 * The simulated exchange, without sockets, threads or clocks. The caller supplies the time, the market data and the requests,
 * and delivers the responses.
 *
 * <pre>
 *   request ──► entry, conditional ──► book ◄── market data
 *                       │               │ fills
 *                       └──► ledger ◄───┘
 *                              │
 *                 order, account, margin (the state that the ledger's facts add up to)
 * </pre>
 */
@NullMarked
package io.lockstep.venue.exchange;

import org.jspecify.annotations.NullMarked;
