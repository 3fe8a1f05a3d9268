package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.order.BackstopPlan;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.TriggerList;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.protection.OwnerStops;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.risk.ExitRules;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import org.jspecify.annotations.Nullable;

/** An operator's commands and the loss limits, on the positions of the operator and of tick strategies. */
final class OwnerCommands implements ExitPolicy.Commands {
    private final ExitParts parts;
    private final OrderDesk desk;
    private final ExitRules rules;
    private final NewExits exits;
    private final TradeEnds ends;
    private final Sweeps sweeps;
    private final Halts halts;
    private final Migration migration;
    private final Reconciler reconciler;

    OwnerCommands(
            ExitParts parts,
            NewExits exits,
            TradeEnds ends,
            Sweeps sweeps,
            Halts halts,
            Migration migration,
            Reconciler reconciler) {
        this.parts = parts;
        desk = parts.desk();
        rules = parts.risk().exitRules();
        this.exits = exits;
        this.ends = ends;
        this.sweeps = sweeps;
        this.halts = halts;
        this.migration = migration;
        this.reconciler = reconciler;
    }

    @Override
    public void takeOver() {
        final Slots<Shard> shards = parts.state().shards();
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null) {
                migration.convert(shard);
                adoptTrades(shard);
                reconciler.add(shard);
            }
        }
    }

    @Override
    public void reviewAll() {
        final Slots<Shard> shards = parts.state().shards();
        for (int id = 0; id < shards.end(); id++) {
            final Shard shard = shards.find(id);
            if (shard != null) {
                reconciler.onTrade(shard);
            }
        }
    }

    @Override
    public void review(Shard shard) {
        reconciler.onTrade(shard);
    }

    @Override
    public void keepClosing(Shard shard, int ownerId) {
        ends.keepClosing(shard, ownerId);
    }

    @Override
    public void cancelRemainders(Shard shard, int ownerId) {
        ends.cancelRemainders(shard, ownerId);
    }

    private static void adoptTrades(Shard shard) {
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            final PortfolioLeg leg = owner.leg();
            if (leg != null) {
                leg.trade().adoptPosition();
            }
        }
    }

    @Override
    public void onHalt(RiskScope scope) {
        halts.onHalt(scope);
    }

    @Override
    public void onStrategyStopped(RiskScope scope) {
        halts.onStrategyStopped(scope);
    }

    @Override
    public void cancelEntries(RiskScope scope) {
        halts.cancelEntries(scope);
    }

    @Override
    public int resolveOwner(Shard shard, int ownerId) {
        if (ownerId == Owner.OPERATOR) {
            return Roles.managedOwner(parts.state().strategies(), shard);
        }
        return LostFills.isOwner(parts.state(), shard, ownerId) ? ownerId : NO_OWNER;
    }

    /** Moves the armed stop-market orders in place, and covers the rest of the position. */
    @Override
    public RejectReason setStop(Shard shard, int ownerId, Side side, long lots, long ticks) {
        long uncoveredLots = lots;
        long triggeredLots = 0;
        SyntheticOrder growable = null;
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (isMovable(order, ownerId, side)) {
                final long priceTicks =
                        TriggerList.price(shard.book(), order.terms().triggerBy(), side);
                if (priceTicks > 0 && side.sign() * (priceTicks - ticks) >= 0) {
                    return RejectReason.TRIGGER_PRICE;
                }
                uncoveredLots -= Math.min(Protection.coveredLots(order), uncoveredLots);
                growable = order.strategyId() == Owner.OPERATOR ? order : growable;
            } else if (BackstopPlan.isStopOf(order, ownerId, side)
                    && order.isTriggered()
                    && order.terms().type().isAtMarket()) {
                triggeredLots += order.leavesLots();
            }
        }
        if (triggeredLots >= lots) {
            return RejectReason.WRONG_STATE;
        }
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (isMovable(order, ownerId, side)) {
                desk.amend(order, 0, 0, ticks);
            }
        }
        if (growable == null) {
            exits.stop(shard, ownerId, side, uncoveredLots == 0 ? 0 : lots, ticks);
        } else if (uncoveredLots > 0) {
            desk.worker().resize(growable, growable.wantedLots() + uncoveredLots);
        }
        return RejectReason.NONE;
    }

    private static boolean isMovable(SyntheticOrder order, int ownerId, Side side) {
        return BackstopPlan.isStopOf(order, ownerId, side)
                && order.isArmed()
                && order.terms().type() == OrderType.STOP_MARKET;
    }

    /** Only a close of the whole position may follow another that is open. */
    @Override
    public RejectReason close(Shard shard, int ownerId, Side side, long lots, boolean isWhole) {
        if (isWhole && ends.apply()) {
            ends.close(shard, ownerId, true);
            return RejectReason.NONE;
        }
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (!isWhole
                    && TradeEnds.isClose(order, ownerId, side)
                    && OrderSizes.isTradable(shard, side.sign() * order.leavesLots())) {
                return RejectReason.WRONG_STATE;
            }
        }
        if (!parts.state().orders().hasRoom(1)) {
            return RejectReason.CAPACITY;
        }
        exits.close(shard, Owner.OPERATOR, ownerId, lots, true);
        return RejectReason.NONE;
    }

    @Override
    public void endTrade(PortfolioLeg leg, boolean isForced) {
        ends.close(leg.shard(), leg.strategyId(), isForced);
    }

    /** The strategy can no longer retry its own close, so the engine's follows it. A remainder below the venue's minimum stays. */
    @Override
    public void onExited(StrategySlot slot, boolean wasRequested, boolean isForced) {
        final int ownerId = slot.strategyId();
        for (int i = 0; i < slot.shards().end(); i++) {
            final Shard shard = slot.shards().get(i);
            if (wasRequested ? shard.owners().isLeftAsHedge(ownerId) : !TradeEnds.isClosing(shard, ownerId)) {
                continue;
            }
            if (OrderSizes.isTradable(shard, -OwnerStops.lotsOf(shard, ownerId))) {
                ends.close(shard, ownerId, isForced);
            } else {
                ends.cancelEntries(shard, ownerId, isForced);
            }
        }
        halts.onStrategyExited(parts.state().scopes().get(Scope.STRATEGY, ownerId));
    }

    @Override
    public boolean closeRemainder(Shard shard, int ownerId) {
        return sweeps.open(shard, ownerId, true);
    }

    @Override
    public RejectReason closeOffsets(Shard shard) {
        if (!Holdings.isFlat(shard, Owner.ANY) || Holdings.holders(shard) == 0) {
            return RejectReason.REDUCE_ONLY;
        }
        ends.abandonAll(shard);
        new Transfers().cross(shard, Transfers.valuationTicks(shard));
        publish(shard);
        closeRemainder(shard, Owner.ANY);
        return RejectReason.NONE;
    }

    private void publish(Shard shard) {
        Transfers.finish(shard);
        shard.owners().funding().onPositionsChanged(parts.state().clock().wallNs());
        parts.out().positionChanged(shard);
        ends.afterTransfer(shard, NO_OWNER);
        reconciler.add(shard);
    }

    @Override
    public RejectReason exit(StrategySlot slot, boolean isForced) {
        RejectReason reason = RejectReason.NONE;
        for (int i = 0; i < slot.shards().end(); i++) {
            final Shard shard = slot.shards().get(i);
            if (shard.owners().isLeftAsHedge(slot.strategyId())) {
                continue;
            }
            if (isForced || !rules.areSuspended(shard, Owner.OPERATOR)) {
                ends.close(shard, slot.strategyId(), isForced);
            } else if (!Holdings.isFlat(shard, slot.strategyId())) {
                reason = RejectReason.HALTED;
            }
        }
        return reason;
    }

    @Override
    public void closeOnLoss(Shard shard, RiskScope scope) {
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            final boolean isInScope = scope.kind() != Scope.STRATEGY || scope.id() == owner.id();
            if (isInScope
                    && owner.leg() == null
                    && OrderSizes.isTradable(shard, -OwnerStops.lotsOf(shard, owner.id()))
                    && !rules.areSuspended(shard, owner.id())) {
                ends.close(shard, owner.id(), false);
            }
        }
    }

    @Override
    public RejectReason assign(Shard shard, int fromId, int toId, long lots, long stopTicks) {
        final RejectReason reason = new Reassignment(parts, exits).assign(shard, fromId, toId, lots, stopTicks);
        if (reason == RejectReason.NONE) {
            publish(shard);
        }
        if (reason == RejectReason.NONE && fromId != toId) {
            onAssigned(shard.owners().hedge(fromId));
            onAssigned(shard.owners().hedge(toId));
        }
        return reason;
    }

    private static void onAssigned(@Nullable HedgedPosition position) {
        if (position != null) {
            position.onAssigned();
        }
    }
}
