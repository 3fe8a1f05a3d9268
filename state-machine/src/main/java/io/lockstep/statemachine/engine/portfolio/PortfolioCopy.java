package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.order.SyntheticOrder;

/** Copies a portfolio into a simulated engine with the same time, shard ids and units. No log input reaches this class. */
public final class PortfolioCopy {
    private PortfolioCopy() {}

    /** Copies the hedged positions of a portfolio, after {@link #copy}, or of a tick strategy. */
    public static void copyHedges(int ownerId, Slots<Shard> from, PortfolioHost to, Slots<Shard> shards) {
        for (int i = 0; i < from.end(); i++) {
            final HedgedPosition original = from.get(i).owners().hedge(ownerId);
            final Shard first = shards.find(from.get(i).shardId());
            final Shard second = original == null
                    ? null
                    : shards.find(original.second().shard().shardId());
            if (original != null
                    && first != null
                    && second != null
                    && original.first().shard() == from.get(i)) {
                final HedgedPosition copy = to.openHedge(first, second);
                for (HedgeSetting setting : HedgeSetting.values()) {
                    copy.set(setting, original.get(setting));
                }
                if (original.hedgesFills()) {
                    copy.requestFillHedging();
                } else {
                    copy.requestTarget(original.targetLots());
                }
            }
        }
    }

    /** Takes over what an upgrade does. Orders are not copied: the rebalancer places those of targets and exits again. */
    public static void copy(StrategyPortfolio from, StrategyPortfolio to) {
        to.blocks().inherit(from.blocks());
        to.tradeBlocks().inherit(from.tradeBlocks());
        for (PortfolioLeg leg : to.legs()) {
            for (PortfolioLeg original : from.legs()) {
                if (original.shard().shardId() == leg.shard().shardId()) {
                    copyBars(original, leg);
                    detachOrders(original, leg);
                }
            }
        }
        to.expect(0);
    }

    private static void copyBars(PortfolioLeg from, PortfolioLeg to) {
        for (BarPeriod period : to.portfolio().periods()) {
            period.fitHead();
            period.series(to).clear();
            for (BarPeriod original : from.portfolio().periods()) {
                if (original.lengthNs() == period.lengthNs()) {
                    period.series(to).inherit(original.series(from));
                }
            }
        }
    }

    private static void detachOrders(PortfolioLeg from, PortfolioLeg to) {
        final SyntheticOrder trailing =
                from.portfolio().orders().findOpen(from.exits().orderId(ExitKind.TRAILING_STOP));
        if (trailing != null && !trailing.awaitsActivation()) {
            to.exits().setBestTicks(trailing.extremeTicks());
        }
        for (ExitKind kind : ExitKind.values()) {
            to.exits().setOrderId(kind, SyntheticOrder.NONE);
        }
        to.target().setOrder(SyntheticOrder.NONE, false);
        to.target().limit().setOrder(SyntheticOrder.NONE, false);
        to.target().setRetryNs(0);
        to.markChanged();
    }
}
