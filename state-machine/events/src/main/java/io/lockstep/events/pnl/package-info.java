/** PnL attribution by day, strategy, shard and asset. */
@NullMarked
package io.lockstep.events.pnl;

import org.jspecify.annotations.NullMarked;
