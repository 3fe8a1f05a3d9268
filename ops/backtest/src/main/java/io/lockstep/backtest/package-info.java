/** Plays market data through engine, gateway and paper venue, in one thread and in virtual time. */
@NullMarked
package io.lockstep.backtest;

import org.jspecify.annotations.NullMarked;
