package io.lockstep.statemachine.engine.venue;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.hedge.Phase;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.protection.OwnerStops;
import io.lockstep.statemachine.engine.risk.MarginMode;
import io.lockstep.statemachine.engine.strategy.StrategyRegistry;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import org.jspecify.annotations.Nullable;

/** A venue has one leverage for all owners of a symbol, and for both sides in hedge mode. An open trade keeps it. */
public final class SharedLeverage {
    private SharedLeverage() {}

    /**
     * Behaviour level 9 stores only a shard's latest request. Its strategies keep that one when the level is raised, so that a later
     * request of one strategy does not become the leverage of another.
     */
    public static void inherit(StrategyRegistry strategies) {
        for (int id = 0; id < strategies.end(); id++) {
            final StrategySlot slot = strategies.find(id);
            for (int i = 0;
                    slot != null && !slot.isStopped() && i < slot.shards().end();
                    i++) {
                final Shard shard = slot.shards().get(i);
                final LeverageRequest request = shard.leverageRequest();
                if (request.exists() && request.code() != LeverageRequest.ABOVE_LIMIT) {
                    shard.owners().get(id).inheritLeverage(request.mode(), request.leverage());
                }
            }
        }
    }

    /** A strategy that starts again makes its own request, if it has one. */
    public static void dropInherited(StrategySlot slot) {
        for (int i = 0; i < slot.shards().end(); i++) {
            final var owners = slot.shards().get(i).owners();
            if (owners.includes(slot.strategyId())
                    && owners.get(slot.strategyId()).hasInheritedLeverage()) {
                owners.get(slot.strategyId()).setLeverage(MarginMode.CROSS, 0);
            }
        }
    }

    /** Whether a running strategy has inherited a request that another strategy on the shard may have made. */
    public static boolean isUncertain(StrategyRegistry strategies, Shard shard) {
        int count = 0;
        boolean isInherited = false;
        for (Owner owner = shard.owners().operator().next(); owner != null; owner = owner.next()) {
            final StrategySlot slot = strategies.find(owner.id());
            count += slot == null ? 0 : 1;
            isInherited |= slot != null && !slot.isStopped() && owner.hasInheritedLeverage();
        }
        return isInherited && count > 1;
    }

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

    /**
     * Whether requests apply to an entry. An order that restores the balance uses the leverage that the venue has. Only the hedge
     * of an adopted leg waits first, for a request that can still succeed.
     */
    public static boolean appliesTo(Shard shard, int ownerId, HedgeRole role) {
        final HedgedPosition position = role == HedgeRole.HEDGE ? shard.owners().hedge(ownerId) : null;
        if (position == null || !position.hasPhase()) {
            return true;
        }
        return position.mayAwaitLeverage()
                && (differsFor(shard, ownerId)
                        ? !isUsedByOthers(shard, ownerId)
                        : shard.leverageRequest().isPending());
    }

    public static boolean delaysEntry(Shard shard, int ownerId, HedgeRole role) {
        return shard.leverageRequest().isPending() && appliesTo(shard, ownerId, role);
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

    private static boolean hasOwnRequest(Owner owner) {
        return owner.leverage() != 0 && !owner.hasInheritedLeverage();
    }

    /**
     * Its next slice, or the hedge of one, needs the settings that the shard has now. An owner without a request
     * accepts any settings until its first order. From then on, no other owner may change the terms of the hedge.
     */
    private static boolean isEnteringHedge(Shard shard, Owner owner) {
        final HedgedPosition position = owner.hedge();
        if (position == null || !position.hasPhase()) {
            return false;
        }
        return !position.first().isIdle()
                || !position.first().isFlat()
                || (owner.leverage() != 0
                        && !differsFor(shard, owner.id())
                        && (position.phase() != Phase.FLAT || position.hedgesFills()));
    }

    private static boolean isUsedByOthers(Shard shard, int ownerId) {
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            if (owner.id() != ownerId
                    && (ownerId != Owner.OPERATOR || hasOwnRequest(owner))
                    && (OwnerStops.lotsOf(shard, owner.id()) != 0 || isEnteringHedge(shard, owner))) {
                return true;
            }
        }
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.strategyId() != ownerId
                    && (ownerId != Owner.OPERATOR
                            || hasOwnRequest(shard.owners().get(order.strategyId())))
                    && !order.role().reduces()) {
                return true;
            }
        }
        return false;
    }
}
