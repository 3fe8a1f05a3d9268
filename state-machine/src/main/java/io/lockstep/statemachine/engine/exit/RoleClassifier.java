package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.Purpose;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.Owner;

/** Answers the risk checks and the outbox from an order's stored role. */
final class RoleClassifier implements ExitPolicy.Classifier {
    @Override
    public boolean closes(Shard shard, int strategyId, OrderTerms terms, long lots, long reservedLots) {
        return terms.purpose().role().reduces() && lots > 0 && lots <= closableLots(shard, strategyId, terms);
    }

    /** An exit may have any quantity, because each of its attempts is limited to the position. */
    @Override
    public long closableLots(Shard shard, int strategyId, OrderTerms terms) {
        final Purpose purpose = terms.purpose();
        return purpose.role().isExit() && Holdings.openingLots(shard, terms) == 0
                ? Long.MAX_VALUE
                : Holdings.exactLots(shard, purpose.ownerId(strategyId), terms.side());
    }

    /** Coins that their owners already offer are left out, because the balance check counts those orders. */
    @Override
    public long withheldUnits(Shard shard, int strategyId, OrderTerms terms) {
        if (terms.purpose().role().reduces()) {
            return 0;
        }
        final int sellerId = terms.purpose().ownerId(strategyId);
        long units = 0;
        for (int i = 0; i < shard.accounts().walletShardCount(); i++) {
            final Shard each = shard.accounts().walletShard(i);
            for (Owner owner = each.owners().operator(); owner != null; owner = owner.next()) {
                if (sellerId == Owner.ANY ? each != shard && owner.id() != Owner.OPERATOR : owner.id() != sellerId) {
                    units += unofferedUnits(each, owner.id());
                }
            }
        }
        return units;
    }

    /** Includes the fraction of a lot that fees have left, because its loss can cost the position a whole one. */
    private static long unofferedUnits(Shard shard, int ownerId) {
        final long lotUnits = shard.instrument().unitsPerLot();
        return Math.max(0, Claims.freeLots(shard, ownerId, Side.SELL)) * lotUnits
                + Math.max(0, shard.owners().units(ownerId)) % lotUnits;
    }

    @Override
    public boolean exceedsHedgedShare(Shard shard, int strategyId, OrderTerms terms, long lots, long othersLots) {
        return lots > closableLots(shard, strategyId, terms);
    }

    /** The decision is made once for each attempt, when it enters the outbox. */
    @Override
    public boolean isReduceOnly(SyntheticOrder order) {
        if (!order.attempt().isDeferred()) {
            return order.attempt().isReduceOnly();
        } else if (order.shard().instrument().kind().isSpot()) {
            return order.terms().isReduceOnly();
        } else if (order.purpose().isSweep()) {
            return Sweeps.reducesShard(order.shard(), order.ownerId());
        } else if (!isOffsetExit(order)) {
            // If a halt ended its entry part meanwhile, a reduce-only excess would be taken from other owners.
            return order.onlyCloses() && Holdings.openingLots(order) == 0;
        }
        return order.ownerId() == Owner.ANY || order.attempt().quantityLots() <= Claims.reduceOnlyLots(order);
    }

    /** A portfolio places its exits when its entry fills, which can be after the kill. */
    @Override
    public boolean armsInKill(Shard shard, int strategyId) {
        return shard.owners().find(strategyId) != null;
    }

    /** On spot, that is an exit which buys back coins that were sold from the wallet. */
    @Override
    public boolean isOffsetExit(SyntheticOrder order) {
        return order.role().reduces()
                && order.purpose().extraLots() == 0
                && (!order.shard().instrument().kind().isSpot()
                        || (order.side() == Side.BUY && order.role().isExit()));
    }
}
