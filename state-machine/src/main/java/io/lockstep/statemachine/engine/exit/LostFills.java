package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Attempt;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import io.lockstep.statemachine.engine.order.FillOrigin;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.Trade;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.protection.LostStops;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.arbitrage.PairStrategy;
import org.jspecify.annotations.Nullable;

/** Rule 1 after a restore: fills whose attempts the log has lost. Their client order ids name the owners. */
final class LostFills {
    private final EngineState state;

    LostFills(EngineState state) {
        this.state = state;
    }

    /** Whether a fill that matches no attempt is the cell's own. */
    static boolean includes(ExecutionReport fill) {
        return fill.fillOrigin() == FillOrigin.ORDER && fill.orderId() != 0;
    }

    /** The fill's order, if the log has lost only a later attempt of it. */
    @Nullable
    SyntheticOrder order(Shard shard, ExecutionReport fill) {
        final SyntheticOrder order = state.orders().find(fill.orderId());
        final boolean isSame = order != null
                && order.shard() == shard
                && order.side() == fill.side()
                && !order.isBackstop()
                && fill.attempt() != Attempt.BACKSTOP
                && (fill.ownerId() == ExecutionReport.UNKNOWN_OWNER || fill.ownerId() == order.ownerId());
        return isSame ? order : null;
    }

    /** Unknown if the id names none, or a strategy whose definition is lost too. */
    int ownerId(Shard shard, ExecutionReport report) {
        final int ownerId = report.ownerId();
        return ownerId == Owner.ANY || isOwner(state, shard, ownerId) ? ownerId : ExecutionReport.UNKNOWN_OWNER;
    }

    static boolean isOwner(EngineState state, Shard shard, int ownerId) {
        final StrategySlot slot = ownerId < 0 ? null : state.strategies().find(ownerId);
        return ownerId == Owner.OPERATOR || (slot != null && slot.trades(shard));
    }

    /** Blocks the shard's strategies until an operator has confirmed the owners. To be called before the fill is attributed. */
    void markUnowned(Shard shard, ExecutionReport fill, Trade trade) {
        final long units = shard.position().units() - trade.unitsBefore();
        final long sharedBefore =
                (shard.owners().sharedUnits(shard) - units) / shard.instrument().unitsPerLot();
        final long feeUnits = trade.feeUnits() != 0
                ? trade.feeUnits()
                : state.valuation().feeInSettlement(shard, trade.feeAssetId(), fill.feeUnits());
        shard.owners()
                .unowned()
                .add(shard, sharedBefore, units, fill.priceTicks(), feeUnits == Money.OVERFLOW ? 0 : feeUnits);
    }

    /** Rule 10: the log may also have lost the stop of a position that the fill has opened. The included strategies set none. */
    void reportStop(Shard shard, int ownerId, Side side) {
        final StrategySlot slot = state.strategies().find(ownerId);
        if (Holdings.lots(shard, ownerId, side.opposite()) > 0
                && (slot == null || !Strategies.isIncluded(slot.kind()))) {
            shard.lostStops().put(ownerId, side.sign() * LostStops.UNKNOWN_TICKS);
        } else if (slot != null && slot.strategy() instanceof PairStrategy pair) {
            pair.onRecoveredFill();
        }
    }
}
