package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.RecoveryState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Attempt;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import io.lockstep.statemachine.engine.order.FillOrigin;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.ShardOwners;
import io.lockstep.statemachine.engine.portfolio.UnownedPosition;
import io.lockstep.statemachine.engine.risk.Valuation;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.StrategyRegistry;
import io.lockstep.statemachine.engine.strategy.StrategySlot;

/** Finds the owner of a fill whose order or attempt the log has lost. */
final class RecoveredFills {
    private final SyntheticOrders orders;
    private final StrategyRegistry strategies;
    private final RecoveryState recovery;
    private final Valuation valuation;
    private final Levels levels;

    RecoveredFills(
            SyntheticOrders orders,
            StrategyRegistry strategies,
            RecoveryState recovery,
            Valuation valuation,
            Levels levels) {
        this.valuation = valuation;
        this.recovery = recovery;
        this.orders = orders;
        this.strategies = strategies;
        this.levels = levels;
    }

    /**
     * Returns the strategy of a fill that matches no attempt. If that cannot be known, the position becomes unowned: even a shard's only
     * portfolio strategy must not get what an operator may have bought.
     *
     * @param units the change of the position
     * @param feeUnits the fee as the ledger has booked it in the settlement asset; 0 if it is in a third asset
     */
    int attribute(Shard shard, ExecutionReport fill, long sharedBefore, long units, long feeUnits, int feeAssetId) {
        final boolean mayBeBackstop = mayBeBackstop(shard, fill);
        if ((fill.orderId() == 0 && !mayBeBackstop)
                || fill.fillOrigin() != FillOrigin.ORDER
                || !levels.has(Behaviour.RECOVERED_OWNERS)) {
            return SyntheticOrder.NO_STRATEGY;
        }
        final ShardOwners owners = shard.owners();
        final SyntheticOrder order = orders.find(fill.orderId());
        // After an unowned fill, the lost log may have resized the order beyond the position that its strategy has
        // here.
        if (order != null
                && !mayBeBackstop
                && order.shard() == shard
                && order.side() == fill.side()
                && owners.find(order.strategyId()) != null
                && !owners.unowned().exists()) {
            return order.strategyId();
        }
        if (!hasOnlyIncludedStrategies(shard)) {
            final long fee = feeUnits != 0 ? feeUnits : valuation.feeInSettlement(shard, feeAssetId, fill.feeUnits());
            owners.unowned().add(shard, sharedBefore, units, fill.priceTicks(), fee == Money.OVERFLOW ? 0 : fee);
        }
        return mayBeBackstop ? backstopOwner(shard, fill, sharedBefore) : SyntheticOrder.NO_STRATEGY;
    }

    /** Some venues rename a triggered stop, so the fill of a lost one appears as a foreign fill that reduces the position. */
    private boolean mayBeBackstop(Shard shard, ExecutionReport fill) {
        return fill.orderId() != 0
                ? fill.attempt() == Attempt.BACKSTOP
                : recovery.awaitsComparison(shard.account().accountId())
                        && !shard.owners().areFlat()
                        && fill.side().sign() * shard.position().lots() <= 0;
    }

    /** Prefers an owner of exactly this quantity, then the shared part, then the nearest stop. An operator confirms a choice among several. */
    private static int backstopOwner(Shard shard, ExecutionReport fill, long sharedBefore) {
        final long step = OrderSizes.stepLots(shard);
        final long sharedLots = -fill.side().sign() * sharedBefore / step * step;
        PortfolioLeg best = null;
        boolean isBestExact = false;
        for (int id = 0; id < shard.owners().end(); id++) {
            final PortfolioLeg leg = shard.owners().find(id);
            if (leg == null || -fill.side().sign() * leg.lots() < fill.quantityLots()) {
                continue;
            }
            final boolean isExact = Math.abs(leg.lots()) == fill.quantityLots();
            if (best == null
                    || (isExact == isBestExact
                            ? leg.stopDistance(fill.priceTicks()) < best.stopDistance(fill.priceTicks())
                            : isExact)) {
                best = leg;
                isBestExact = isExact;
            }
        }
        return best == null || sharedLots == fill.quantityLots() || (sharedLots > 0 && !isBestExact)
                ? SyntheticOrder.NO_STRATEGY
                : best.strategyId();
    }

    /** Strategies run briefly before a restored cell halts, and can be given the id of another strategy's lost order. */
    void checkReusedId(Shard shard, ExecutionReport fill) {
        if (fill.orderId() < orders.firstSafeId()
                && fill.orderId() >= shard.account().firstUnconfirmedOrderId()
                && shard.owners().count() > 1
                && orders.find(fill.orderId()) != null
                && levels.has(Behaviour.RECOVERED_OWNERS)) {
            final UnownedPosition unowned = shard.owners().unowned();
            unowned.set(UnownedPosition.Extent.ALL_PARTS, unowned.exists() ? unowned.priceTicks() : fill.priceTicks());
        }
    }

    /** These trade the shard's whole position, so every fill is theirs. A shard without strategies may have lost a definition. */
    private boolean hasOnlyIncludedStrategies(Shard shard) {
        boolean hasAny = false;
        for (int id = 0; id < strategies.end(); id++) {
            final StrategySlot slot = strategies.find(id);
            if (slot != null && slot.trades(shard)) {
                if (!Strategies.isIncluded(slot.kind())) {
                    return false;
                }
                hasAny = true;
            }
        }
        return hasAny;
    }
}
