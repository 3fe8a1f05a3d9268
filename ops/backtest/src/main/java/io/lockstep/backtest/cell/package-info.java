/** A cell in one thread and in virtual time: the engine, the order gateway's core and the paper venue's. */
@NullMarked
package io.lockstep.backtest.cell;

import org.jspecify.annotations.NullMarked;
