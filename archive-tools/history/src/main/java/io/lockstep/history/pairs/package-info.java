/** Pair lists: their rules, and the selection that backtests and live cells share. */
@NullMarked
package io.lockstep.history.pairs;

import org.jspecify.annotations.NullMarked;
