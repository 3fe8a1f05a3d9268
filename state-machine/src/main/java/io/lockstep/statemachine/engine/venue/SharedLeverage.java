package io.lockstep.statemachine.engine.venue;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.protection.OwnerStops;
import org.jspecify.annotations.Nullable;

/** A venue has one leverage for all owners of a symbol, and for both sides in hedge mode. An open trade keeps it. */
public final class SharedLeverage {
    private SharedLeverage() {}

    /** Whether a strategy has requested other settings than the shard has now. */
    public static boolean differsFor(Shard shard, int ownerId) {
        if (shard.instrument().kind().isSpot() || !shard.owners().includes(ownerId)) {
            return false;
        }
        final Owner owner = shard.owners().get(ownerId);
        return owner.leverage() != 0 && !shard.leverageRequest().isFor(owner.marginMode(), owner.leverage());
    }

    /** Whether a strategy's request would change the settings of another owner's trade. */
    public static boolean isBlocked(Slots<Shard> shards, Shard shard, int ownerId) {
        if (!differsFor(shard, ownerId)) {
            return false;
        }
        final Owner owner = shard.owners().get(ownerId);
        final boolean isAtVenue = shard.leverage() == owner.leverage() && shard.marginMode() == owner.marginMode();
        return (!isAtVenue || shard.leverageRequest().isPending()) && isUsedByOthers(shards, shard, ownerId);
    }

    /** For the operator, who sets the leverage of all other strategies, only those with their own request count. */
    static boolean isUsedByOthers(Slots<Shard> shards, Shard shard, int ownerId) {
        final Shard other = otherSide(shards, shard);
        return isUsedByOthers(shard, ownerId) || (other != null && isUsedByOthers(other, ownerId));
    }

    /** False below behaviour level 10, where owners keep no request. */
    static boolean hasStrategyRequest(Shard shard) {
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            if (owner.leverage() != 0) {
                return true;
            }
        }
        return false;
    }

    /** In hedge mode, the other shard of the same symbol and account. */
    static @Nullable Shard otherSide(Slots<Shard> shards, Shard shard) {
        for (int id = 0; shard.positionSide() != PositionSide.NET && id < shards.end(); id++) {
            final Shard other = shards.find(id);
            if (other != null
                    && other != shard
                    && other.account() == shard.account()
                    && other.book() == shard.book()
                    && !other.isRetired()) {
                return other;
            }
        }
        return null;
    }

    private static boolean isUsedByOthers(Shard shard, int ownerId) {
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            if (owner.id() != ownerId
                    && (ownerId != Owner.OPERATOR || owner.leverage() != 0)
                    && OwnerStops.lotsOf(shard, owner.id()) != 0) {
                return true;
            }
        }
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.strategyId() != ownerId
                    && (ownerId != Owner.OPERATOR
                            || shard.owners().get(order.strategyId()).leverage() != 0)
                    && !order.role().reduces()) {
                return true;
            }
        }
        return false;
    }
}
