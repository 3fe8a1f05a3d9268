/** {@code bench backtest}: backtests and parameter searches, compared with ta4j. */
@NullMarked
package io.lockstep.benchmarks.backtest;

import org.jspecify.annotations.NullMarked;
