package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Position;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.portfolio.ShardOwners;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import org.jspecify.annotations.Nullable;

/** Divides the position that operators and tick strategies shared at earlier levels, so that no stop loses what it covers. */
final class SharedPartSplit {
    private final EngineState state;
    private final Shard shard;
    private final Side side;

    SharedPartSplit(EngineState state, Shard shard) {
        this.state = state;
        this.shard = shard;
        side = Holdings.closingSide(shard, Owner.OPERATOR);
    }

    /** Each sender gets what its own stops cover. The rest goes to the tick strategy that traded last, less the operator's own fills. */
    void split() {
        final ShardOwners owners = shard.owners();
        if (owners.unowned().exists()) {
            return; // an operator assigns it
        }
        final long manualLots = filledLots(Owner.OPERATOR);
        final int heirId = heirId(manualLots);
        final long ticks = entryTicks();
        // A stop can exceed its sender's part after a partial close, so the fills decide first.
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (isOwnStop(order, manualLots)) {
                final int senderId = order.strategyId();
                giveUpTo(senderId, Math.min(filledLots(senderId), stopLots(senderId, manualLots)), ticks);
            }
        }
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (isOwnStop(order, manualLots)) {
                giveUpTo(order.strategyId(), stopLots(order.strategyId(), manualLots), ticks);
            }
        }
        giveUpTo(Owner.OPERATOR, manualLots, ticks);
        // A spot short that no order explains came from an outside sale. It stays in the suspense account, which writes
        // it off.
        if (heirId != Owner.OPERATOR
                || side == Side.SELL
                || !shard.instrument().kind().isSpot()) {
            give(heirId, Long.MAX_VALUE, ticks);
        }
        if (owners.count() == 0
                && owners.get(heirId).position().units() == shard.position().units()) {
            owners.get(heirId).inherit(shard.position());
        }
    }

    /** A manual stop without a manual fill protects a strategy's position. */
    private boolean isOwnStop(SyntheticOrder order, long manualLots) {
        return (order.strategyId() != Owner.OPERATOR || order.listKind() == ListKind.BRACKET || manualLots > 0)
                && order.side() == side
                && order.terms().type().isStop()
                && !order.isHeld()
                && !Claims.isLeaving(order)
                && shard.owners().find(order.strategyId()) == null;
    }

    private long stopLots(int senderId, long manualLots) {
        long lots = 0;
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            lots += order.strategyId() == senderId && isOwnStop(order, manualLots) ? order.leavesLots() : 0;
        }
        return lots;
    }

    private void giveUpTo(int ownerId, long lots, long ticks) {
        final long heldUnits = Math.abs(shard.owners().get(ownerId).position().units());
        give(ownerId, lots - heldUnits / shard.instrument().unitsPerLot(), ticks);
    }

    private void give(int ownerId, long lots, long ticks) {
        final long restUnits = Math.abs(shard.owners().suspenseUnits());
        final long unitsPerLot = shard.instrument().unitsPerLot();
        if (lots > 0 && restUnits > 0) {
            shard.owners()
                    .get(ownerId)
                    .book(ticks, -side.sign() * (lots > restUnits / unitsPerLot ? restUnits : lots * unitsPerLot), 0);
        }
    }

    private long entryTicks() {
        final Position net = shard.position();
        return net.units() == 0
                ? Transfers.valuationTicks(shard)
                : Transfers.averageTicks(shard, net.costUnits(), net.units());
    }

    /** A sender's net fills toward the position, among the orders that the engine remembers. */
    private long filledLots(int senderId) {
        return filledLots(senderId, state.orders().firstEnded())
                + filledLots(senderId, state.orders().firstOpen());
    }

    private long filledLots(int senderId, @Nullable SyntheticOrder first) {
        long lots = 0;
        for (SyntheticOrder order = first; order != null; order = state.orders().after(order)) {
            if (order.shard() == shard && order.strategyId() == senderId) {
                lots += order.side() == side ? -order.filledLots() : order.filledLots();
            }
        }
        return lots;
    }

    /** Without a remembered fill, a tick strategy that is not stopped goes on with the position that it has been seeing. */
    private int heirId(long manualLots) {
        int heirId = Owner.OPERATOR;
        for (int id = state.strategies().end() - 1; id >= 0 && manualLots <= 0; id--) {
            final StrategySlot slot = state.strategies().find(id);
            heirId = slot != null && slot.portfolio() == null && !slot.isStopped() && slot.trades(shard) ? id : heirId;
        }
        for (SyntheticOrder order = state.orders().firstEnded();
                order != null;
                order = state.orders().after(order)) {
            final StrategySlot slot = order.shard() == shard && order.filledLots() > 0
                    ? state.strategies().find(order.strategyId())
                    : null;
            heirId = slot != null && slot.portfolio() == null ? slot.strategyId() : heirId;
        }
        return heirId;
    }
}
