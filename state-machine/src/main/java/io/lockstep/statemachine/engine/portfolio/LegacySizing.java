package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;

/** The sizes of a portfolio's orders below behaviour level 8. */
final class LegacySizing {
    private LegacySizing() {}

    /** Open purchases reserve neither fees nor headroom. */
    static long affordableLots(PortfolioLeg leg) {
        final Shard shard = leg.shard();
        long free = shard.accounts().walletUnits();
        final SyntheticOrders orders = leg.portfolio().orders();
        for (SyntheticOrder order = orders.firstOpen(); order != null; order = orders.after(order)) {
            final boolean isSameWallet = order.shard().account() == shard.account()
                    && order.shard().instrument().settleAssetId()
                            == shard.instrument().settleAssetId();
            free -= isSameWallet ? PortfolioFunds.reservedUnits(order) : 0;
        }
        return leg.portfolio().funds().affordableLots(shard, shard.book().askTicks(), free, 0);
    }
}
