/** Market data of the past, from whatever it was kept in. */
@NullMarked
package io.lockstep.backtest.data;

import org.jspecify.annotations.NullMarked;
