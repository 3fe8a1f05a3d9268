/** Tries many values of parameters, and says how much of the best result may be luck. */
@NullMarked
package io.lockstep.backtest.search;

import org.jspecify.annotations.NullMarked;
