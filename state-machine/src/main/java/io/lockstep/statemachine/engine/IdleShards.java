package io.lockstep.statemachine.engine;

import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.portfolio.Owner;

/** Decides whether a shard is still in use. */
public final class IdleShards {
    private IdleShards() {}

    /** Whether a shard is retired and unused. Its gateway may still report a trade, and that position needs its exits. */
    public static boolean isDormant(Shard shard) {
        return shard.isRetired() && (shard.isWithheld() || isIdle(shard));
    }

    /** Whether a shard has no position, order, backstop or attempt in doubt. */
    public static boolean isIdle(Shard shard) {
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            if (isPosition(shard, owner.position().units())) {
                return false;
            }
        }
        return !isPosition(shard, shard.position().units())
                && !isPosition(shard, shard.owners().suspenseUnits())
                && shard.orders().first() == null
                && shard.backstops().first() == null
                && shard.inDoubt() == 0;
    }

    /** Fees leave remainders on spot that no order can sell; they must not prevent a retirement forever. */
    static boolean isPosition(Shard shard, long units) {
        final long lots = units / shard.instrument().unitsPerLot();
        return shard.instrument().kind().isSpot() ? OrderSizes.isTradable(shard, -lots) : lots != 0;
    }
}
