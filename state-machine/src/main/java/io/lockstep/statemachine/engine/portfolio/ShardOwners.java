package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import org.jspecify.annotations.Nullable;

/** The owners of a shard's position. What none of them holds is the suspense account, so that the parts sum to the net position. */
public final class ShardOwners {
    private final Slots<PortfolioLeg> legs = new Slots<>();
    private final UnownedPosition unowned = new UnownedPosition();

    private final Slots<Owner> strategies = new Slots<>();
    private final Shard owned;
    private final Levels levels;
    private final Owner operator;
    private final ShardFunding funding;

    public ShardOwners(Shard shard, Levels levels) {
        owned = shard;
        this.levels = levels;
        operator = new Owner(Owner.OPERATOR, shard);
        funding = new ShardFunding(shard, levels);
    }

    /** False below behaviour level 9, where the operator and all tick strategies share one position. */
    public boolean areSeparate() {
        return levels.has(Behaviour.OWNED_POSITIONS);
    }

    /** Whether an entry that waits for its leverage counts as open when exits are assigned and sized. */
    public boolean countWaitingEntries() {
        return levels.has(Behaviour.ENDED_TRADES);
    }

    /** Whether the exit rules have the corrections of {@link Behaviour#COMPLETE_EXITS}. */
    public boolean completeExits() {
        return levels.has(Behaviour.COMPLETE_EXITS);
    }

    /** Whether recovered fills of a strategy may be unowned, because they were booked before its definition. */
    public boolean mayIncludeLateOwner() {
        return unowned.exists() && levels.has(Behaviour.LATE_OWNERS);
    }

    /** The strategies follow by {@link Owner#next}. */
    public Owner operator() {
        return operator;
    }

    /** An owner that is not known yet is added with a flat position. */
    public Owner get(int ownerId) {
        final Owner known = ownerId >= Owner.ANY ? operator : strategies.find(ownerId);
        if (known != null) {
            return known;
        }
        final Owner added = new Owner(ownerId, owned);
        Owner before = operator;
        while (before.next != null && before.next.id() < ownerId) {
            before = before.next;
        }
        added.next = before.next;
        before.next = added;
        strategies.put(ownerId, added);
        return added;
    }

    /** An owner's signed position. The operator's includes the suspense account, and that of {@link Owner#ANY} is the net position. */
    public long units(int ownerId) {
        if (ownerId >= Owner.ANY) {
            return ownerId == Owner.ANY ? owned.position().units() : sharedUnits(owned);
        }
        final Owner owner = strategies.find(ownerId);
        return owner == null ? 0 : owner.position().units();
    }

    /** The open quantity of an owner's orders on a side, or for {@link Owner#ANY} of all orders. */
    public long workingLots(int ownerId, Side side) {
        if (ownerId == Owner.ANY) {
            return owned.exposure().workingLots(side);
        }
        final Owner owner = ownerId == Owner.OPERATOR ? operator : strategies.find(ownerId);
        return owner == null ? 0 : owner.workingLots(side);
    }

    /** False if a strategy has never traded this shard. */
    public boolean includes(int strategyId) {
        return strategies.find(strategyId) != null;
    }

    /** Null unless this is a leg of the owner's hedged position. */
    public @Nullable HedgedPosition hedge(int ownerId) {
        final Owner owner = strategies.find(ownerId);
        return owner == null ? null : owner.hedge();
    }

    /** Whether the engine is closing this position together with its other leg, so that {@code exit} must not close it alone. */
    public boolean isLeftAsHedge(int ownerId) {
        final HedgedPosition hedge = hedge(ownerId);
        return hedge != null && hedge.isLeaving();
    }

    public long suspenseUnits() {
        return sharedUnits(owned) - operator.position().units();
    }

    /** Whether this owner's own position is all of a net position, with no other owner and no suspense account. */
    public boolean isSoleHolder(Owner holder, long netUnits) {
        for (Owner owner = operator; owner != null; owner = owner.next) {
            if (owner.position().units() != (owner == holder ? netUnits : 0)) {
                return false;
            }
        }
        return true;
    }

    public UnownedPosition unowned() {
        return unowned;
    }

    /** Null unless this is a portfolio strategy of the shard. */
    public @Nullable PortfolioLeg find(int strategyId) {
        return legs.find(strategyId);
    }

    /** Above the id of every portfolio that has ever had this shard. Older behaviour levels decide by it, so snapshots store it. */
    public int end() {
        return legs.end();
    }

    public void restoreEnd(int end) {
        legs.restoreEnd(end);
    }

    /** Below behaviour level 11, a portfolio that has dropped this shard still counts. */
    public boolean includePortfolio() {
        return (levels.has(Behaviour.DROPPED_PAIRS) ? count() : end()) > 0;
    }

    public int count() {
        int count = 0;
        for (int id = 0; id < legs.end(); id++) {
            count += find(id) == null ? 0 : 1;
        }
        return count;
    }

    /** Whether no strategy holds a position. */
    public boolean areFlat() {
        for (Owner owner = operator.next; owner != null; owner = owner.next) {
            if (OrderSizes.toStep(
                            owned, owner.position().units() / owned.instrument().unitsPerLot())
                    != 0) {
                return false;
            }
        }
        return true;
    }

    void put(int strategyId, PortfolioLeg leg) {
        legs.put(strategyId, leg);
        get(strategyId).setLeg(leg);
        if (levels.has(Behaviour.PAIR_LISTS)) {
            get(strategyId).returnRemainder();
        }
    }

    void remove(int strategyId) {
        legs.remove(strategyId);
        get(strategyId).setLeg(null);
    }

    /** Whether an order is the stop-loss, take-profit or trailing stop of a portfolio strategy. */
    public boolean isExit(SyntheticOrder order) {
        return order.terms().type().isTriggered() && find(order.strategyId()) != null;
    }

    /** Whether an order is a portfolio's triggered exit, or any other of its orders against its position. */
    public boolean isReducing(SyntheticOrder order) {
        final PortfolioLeg leg = find(order.strategyId());
        return isExit(order) ? order.isTriggered() : leg != null && order.side().sign() * leg.lots() < 0;
    }

    /** Another owner's fill can make the rest on a hedged leg tradable. The stop of that leg then needs its order. */
    public void reviewHedgedStops() {
        for (Owner owner = operator(); owner != null; owner = owner.next) {
            final PortfolioLeg leg = owner.leg();
            final HedgedPosition hedge = owner.hedge();
            if (hedge != null && hedge.hasPhase() && leg != null && leg.reliesOnStop()) {
                leg.markChanged();
            }
        }
    }

    public ShardFunding funding() {
        return funding;
    }

    /** The part of the position that no strategy has as its own. */
    public long sharedLots(Shard shard) {
        return sharedUnits(shard) / shard.instrument().unitsPerLot();
    }

    public long sharedUnits(Shard shard) {
        long units = shard.position().units();
        for (Owner owner = operator.next; owner != null; owner = owner.next) {
            units -= owner.position().units();
        }
        return units;
    }

    /** The portfolios' positions that orders on a side would reduce. */
    public long portfolioLots(Side side) {
        long lots = 0;
        for (int id = 0; id < legs.end(); id++) {
            final PortfolioLeg leg = find(id);
            lots += leg == null ? 0 : Math.max(0, -side.sign() * leg.lots());
        }
        return lots;
    }
}
