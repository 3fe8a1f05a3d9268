/** Reports whether each strategy can trade, for {@code status}, the dashboard and Telegram. No decision depends on it. */
@NullMarked
package io.lockstep.statemachine.headline;

import org.jspecify.annotations.NullMarked;
