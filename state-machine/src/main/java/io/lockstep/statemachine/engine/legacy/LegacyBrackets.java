package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;

/** Brackets at behaviour level 1. {@link Brackets} has the current rules. */
final class LegacyBrackets {
    private LegacyBrackets() {}

    /** A bracket's entry was filled: its exits come to life, or grow. */
    static void protect(SyntheticOrder entry, SyntheticOrders orders, OrderWorker worker) {
        final SyntheticOrder takeProfit = orders.findOpen(entry.childId());
        final SyntheticOrder stopLoss = takeProfit == null ? null : orders.findOpen(takeProfit.partnerId());
        if (takeProfit == null || stopLoss == null) {
            return; // one of them has closed what there was, or was cancelled: then the other is on its own
        }
        final boolean isFirst = takeProfit.isHeld();
        final long exited = takeProfit.filledLots() + stopLoss.filledLots();
        worker.resize(stopLoss, entry.filledLots() - exited + stopLoss.filledLots());
        worker.resize(takeProfit, entry.filledLots() - exited + takeProfit.filledLots());
        if (isFirst) {
            worker.release(stopLoss);
            worker.release(takeProfit);
        }
    }
}
