/** Backtests of Python bots. */
@NullMarked
package io.lockstep.backtest.bot;

import org.jspecify.annotations.NullMarked;
