/** Projects of people's own strategies: {@code ./lockstep strategy}. */
@NullMarked
package io.lockstep.backtest.project;

import org.jspecify.annotations.NullMarked;
