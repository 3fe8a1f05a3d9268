package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.portfolio.ExitKind;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.protection.Protection;
import io.lockstep.statemachine.engine.risk.ExitRules;
import org.jspecify.annotations.Nullable;

/**
 * Turns a backstop that the log has lost into a stop at its trigger price, for the quantity that has no stop. The gateway cancels the lost backstop, and the stop gets a new one.
 */
final class RecoveredStops {
    private final SyntheticOrders orders;
    private final OrderWorker worker;
    private final OrderTerms terms = new OrderTerms();

    RecoveredStops(SyntheticOrders orders, OrderWorker worker) {
        this.orders = orders;
        this.worker = worker;
    }

    /** The gateway reports the shard's fills first. A backstop does not name its owner, so its quantity has to identify it. */
    void onUnknownOrder(Shard shard, ExecutionReport report) {
        final long ticks = report.priceTicks();
        if (ticks <= 0
                || report.quantityLots() <= 0
                || report.orderId() <= 0
                || report.orderId() >= orders.firstSafeId()) {
            return;
        }
        final Side side = report.side();
        final long step = ExitRules.stepLots(shard);
        final long uncoveredLots = uncoveredSharedLots(shard, side) / step * step;
        final PortfolioLeg holder = holderOf(shard, side, report.quantityLots());
        final boolean isShared = holder == null
                || uncoveredLots == report.quantityLots()
                || (holder.reliesOnStop() && shard.owners().unowned().exists());
        final long sharedLots = isShared ? Math.min(uncoveredLots, report.quantityLots()) : 0;
        if (sharedLots > 0 && orders.hasRoom(1)) {
            openStop(shard, side, sharedLots, ticks);
        }
        final PortfolioLeg leg = holderOf(shard, side, report.quantityLots() - sharedLots);
        if (leg != null && !leg.reliesOnStop()) {
            leg.requestExit(ExitKind.STOP_LOSS, ticks);
            worker.backstops.add(shard);
        }
    }

    /** The portfolio that holds this quantity; of several, one without a stop. */
    private static @Nullable PortfolioLeg holderOf(Shard shard, Side side, long lots) {
        final long step = ExitRules.stepLots(shard);
        PortfolioLeg holder = null;
        for (int id = 0; lots > 0 && id < shard.owners().end(); id++) {
            final PortfolioLeg leg = shard.owners().find(id);
            if (leg != null
                    && -side.sign() * leg.lots() / step * step == lots
                    && (holder == null || holder.reliesOnStop())) {
                holder = leg;
            }
        }
        return holder;
    }

    private long uncoveredSharedLots(Shard shard, Side side) {
        long lots = -side.sign() * shard.owners().sharedLots(shard);
        for (SyntheticOrder order = orders.firstOpen(); order != null && lots > 0; order = orders.after(order)) {
            if (order.shard() == shard
                    && Protection.isStop(order)
                    && !shard.owners().isExit(order)) {
                lots -= order.leavesLots();
            }
        }
        return Math.max(0, lots);
    }

    /** As the exit of a bracket whose entry is lost, it ends with the shared part, and never closes a portfolio's position. */
    private void openStop(Shard shard, Side side, long lots, long ticks) {
        terms.begin(side, lots)
                .type(OrderType.STOP_MARKET, 0)
                .trigger(TriggerBy.QUOTE, ticks, 0)
                .flags(false, true);
        final long entryId = orders.newOrderId();
        final SyntheticOrder stop = orders.add(orders.newOrderId());
        stop.begin(shard, SyntheticOrder.NO_STRATEGY, terms);
        stop.link(ListKind.BRACKET, SyntheticOrder.NONE, entryId, SyntheticOrder.NONE);
        worker.begin(stop, false);
    }
}
