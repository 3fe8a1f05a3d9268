/** What a backtest came to: money, trades, statistics, and why there were none. */
@NullMarked
package io.lockstep.backtest.result;

import org.jspecify.annotations.NullMarked;
