package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.order.ExecutionReport;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.OrderWorker;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.protection.OwnerStops;
import org.jspecify.annotations.Nullable;

/**
 * Stop orders that cover a whole leg of a hedged position keep covering it when the engine adds to that leg. Their
 * owner does not choose when a slice or a hedge fills, and so could not resize them in time.
 */
final class HedgedStops {
    private final OrderWorker worker;
    private final LostFills lost;

    // The leg that the current fill may enlarge: the side of its stops, its owner, and its quantity before the fill.
    // They are null and 0 between fills.
    private @Nullable Side stopSide;
    private int legOwnerId;
    private long legLots;

    HedgedStops(OrderWorker worker, LostFills lost) {
        this.worker = worker;
        this.lost = lost;
    }

    /** To be called before a fill is attributed. A fill whose order the log has lost may be a slice or a hedge. */
    void beforeFill(Shard shard, @Nullable SyntheticOrder order, ExecutionReport fill) {
        if (order != null && order.hedgeRole() != HedgeRole.NONE) {
            noteLeg(shard, order.ownerId(), order.side().opposite());
        } else if (order == null && LostFills.includes(fill)) {
            final SyntheticOrder known = lost.order(shard, fill);
            final int ownerId = known == null ? lost.ownerId(shard, fill) : known.ownerId();
            if (ownerId != ExecutionReport.UNKNOWN_OWNER) {
                noteLeg(shard, ownerId, fill.side().opposite());
            }
        }
    }

    /** A portfolio sizes its own stops. */
    private void noteLeg(Shard shard, int ownerId, Side side) {
        final HedgedPosition hedge = shard.owners().hedge(ownerId);
        if (hedge != null && hedge.hasPhase() && shard.owners().find(ownerId) == null) {
            stopSide = side;
            legOwnerId = ownerId;
            legLots = Holdings.lots(shard, ownerId, side);
        }
    }

    void afterFill(Shard shard) {
        if (stopSide != null) {
            grow(shard, legOwnerId, stopSide, legLots);
            stopSide = null;
            legOwnerId = 0;
            legLots = 0;
        }
    }

    /** Each stop for the whole leg grows. If the stops covered it only together, the farthest takes the addition. */
    private void grow(Shard shard, int ownerId, Side side, long lotsBefore) {
        final long lots = Holdings.lots(shard, ownerId, side);
        if (lots <= lotsBefore) {
            return;
        }
        long totalLots = 0;
        SyntheticOrder farthest = null;
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (!isStop(order, ownerId, side)) {
                continue;
            }
            if (!isTriggeredAtMarket(order)) {
                if (coveredLots(order) >= lotsBefore) {
                    add(order, lots - coveredLots(order));
                }
                farthest = farther(farthest, order);
            }
            totalLots += Math.min(coveredLots(order), lots);
        }
        if (farthest != null && totalLots >= lotsBefore) {
            add(farthest, lots - totalLots);
        }
    }

    /** What the other triggered stops of an exit's position are closing at market. */
    static long triggeredLotsBeside(SyntheticOrder exit) {
        long lots = 0;
        for (SyntheticOrder order = exit.shard().orders().first(); order != null; order = order.nextInShard()) {
            if (order != exit && isStop(order, exit.ownerId(), exit.side()) && isTriggeredAtMarket(order)) {
                lots += Math.min(coveredLots(order), Holdings.lots(exit));
            }
        }
        return lots;
    }

    private static boolean isStop(SyntheticOrder order, int ownerId, Side side) {
        return order.isStop()
                && order.ownerId() == ownerId
                && order.side() == side
                && !order.isHeld()
                && !Claims.isLeaving(order);
    }

    /** Such stops need not grow: if they cover the leg, they have ended the trade, which closes any later fill. */
    private static boolean isTriggeredAtMarket(SyntheticOrder stop) {
        return stop.isTriggered() && stop.terms().type().isAtMarket();
    }

    /** Includes a pending amendment, because a stop-limit order may be on the book. */
    private static long coveredLots(SyntheticOrder stop) {
        return Claims.leavesLots(stop) - stop.purpose().extraLots();
    }

    private static SyntheticOrder farther(@Nullable SyntheticOrder known, SyntheticOrder stop) {
        final long ticks = stop.terms().triggerTicks();
        return known == null || OwnerStops.isNearer(stop.side(), known.terms().triggerTicks(), ticks) ? stop : known;
    }

    private void add(SyntheticOrder stop, long lots) {
        if (lots > 0) {
            worker.resize(stop, stop.wantedLots() + lots);
        }
    }
}
