package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.ExitRules;

/** Infers from quantities whether an order closes a position. */
final class LegacyClassifier implements ExitPolicy.Classifier {
    private final Levels levels;

    LegacyClassifier(Levels levels) {
        this.levels = levels;
    }

    private boolean hasExits() {
        return levels.has(Behaviour.PROTECTED_POSITIONS);
    }

    @Override
    public boolean closes(Shard shard, int strategyId, OrderTerms terms, long lots, long reservedLots) {
        return hasExits() && fits(shard, strategyId, terms.side(), lots, reservedLots);
    }

    private static boolean fits(Shard shard, int strategyId, Side side, long lots, long reservedLots) {
        final long othersLots = shard.exposure().workingLots(side) - reservedLots;
        return lots > 0
                && lots <= SharedPart.closableLots(shard, strategyId, side)
                && lots <= SharedPart.closableLots(shard, side) - othersLots;
    }

    @Override
    public long closableLots(Shard shard, int strategyId, OrderTerms terms) {
        return SharedPart.closableLots(shard, strategyId, terms.side());
    }

    @Override
    public long withheldUnits(Shard shard, int strategyId, OrderTerms terms) {
        return hasExits() && SharedPart.isLimitedToShare(shard, strategyId)
                ? Math.max(0, shard.position().lots() - shard.owners().sharedLots(shard))
                        * shard.instrument().unitsPerLot()
                : 0;
    }

    @Override
    public boolean exceedsHedgedShare(Shard shard, int strategyId, OrderTerms terms, long lots, long othersLots) {
        return hasExits()
                && lots + (SharedPart.isLimitedToShare(shard, strategyId) ? othersLots : 0)
                        > closableLots(shard, strategyId, terms);
    }

    @Override
    public boolean isReduceOnly(SyntheticOrder order) {
        return (order.terms().isReduceOnly() && !(hasExits() && SharedPart.isOffset(order)))
                || (levels.has(Behaviour.CLOSING_ORDERS) && order.onlyCloses());
    }

    @Override
    public boolean isOffsetExit(SyntheticOrder order) {
        final Shard shard = order.shard();
        return ExitRules.isUrgent(order.terms())
                && shard.owners().end() > 0
                && !shard.instrument().kind().isSpot()
                && closes(
                        shard,
                        order.strategyId(),
                        order.terms(),
                        order.attempt().quantityLots(),
                        order.reservedLots());
    }
}
