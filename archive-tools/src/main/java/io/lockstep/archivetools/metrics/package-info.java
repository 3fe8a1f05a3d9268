/** Performance metrics, shared by backtests and statements: equity, returns, drawdown, trades and execution. */
@NullMarked
package io.lockstep.archivetools.metrics;

import org.jspecify.annotations.NullMarked;
