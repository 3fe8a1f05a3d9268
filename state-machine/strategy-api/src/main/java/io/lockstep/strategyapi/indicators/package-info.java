/**
 * Technical indicators. Create them in the strategy's constructor; they then update themselves when a bar closes, before any
 * callback. They allocate no memory, and their state is part of every snapshot. A value is NaN until enough bars have closed.
 *
 * <p>Logs replay through these classes, so their arithmetic and state layout never change once they are released.
 */
@NullMarked
package io.lockstep.strategyapi.indicators;

import org.jspecify.annotations.NullMarked;
