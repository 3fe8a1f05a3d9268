/** Plays a market through one cell or many. */
@NullMarked
package io.lockstep.backtest.run;

import org.jspecify.annotations.NullMarked;
