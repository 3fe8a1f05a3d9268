package io.lockstep.simulation.model;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderType;
import java.util.EnumSet;
import java.util.Set;

/** A strategy's order or an operator's close that never reached the venue is tried again every half second, for half a minute. */
final class ModelRetries {
    static final long WINDOW_NS = 30_000_000_000L;

    private static final long PAUSE_NS = 500_000_000;
    private static final Set<Integer> PERMANENT_CAUSES = Set.of(16, 17, 18, 20);
    private static final Set<RejectReason> WORTH_WAITING = EnumSet.of(
            RejectReason.NO_GATEWAY,
            RejectReason.STALE_BOOK,
            RejectReason.STALE_VALUATION,
            RejectReason.SHARD_IN_DOUBT,
            RejectReason.ORDER_RATE);

    private final ModelWorld world;
    private final ModelRisk risk;
    private final ModelWorker worker;

    ModelRetries(ModelWorld world, ModelRisk risk, ModelWorker worker) {
        this.world = world;
        this.risk = risk;
        this.worker = worker;
    }

    boolean applyTo(ModelOrder order) {
        final boolean isClose = order.list == ListKind.SINGLE
                && order.leg.type() == OrderType.MARKET
                && order.leg.reduceOnly()
                && ModelReductions.isUrgent(order.leg);
        return (order.strategy != ModelWorld.OPERATORS || isClose)
                && order.attemptState == OrderState.NOT_SENT
                && order.attemptFilled == 0
                && !PERMANENT_CAUSES.contains(order.venueCode)
                && world.nowNs - order.wantedSinceNs < WINDOW_NS;
    }

    /** A repeated report changes nothing, even if it gives another cause. */
    void pause(ModelOrder order) {
        if (order.pausedLots != order.leaves()) {
            order.pausedLots = order.leaves();
            order.pauseCause = cause(order);
        }
        order.pauses = true;
        order.state = OrderState.WAITING;
        order.reason = order.pauseCause;
        order.slice = world.schedule(world.nowNs + PAUSE_NS, Alarm.Kind.SLICE, order.id);
    }

    /** A pause ends, by its alarm or because a report has come. */
    void interrupt(ModelOrder order) {
        if (order.pauses) {
            world.unschedule(order.slice);
            order.pauses = false;
            order.reason = RejectReason.NONE;
        }
    }

    void resume(ModelOrder order) {
        interrupt(order);
        if (!applyTo(order)) {
            worker.ended(order, OrderState.NOT_SENT, cause(order));
            return;
        }
        if (worker.retires(order)) {
            return;
        }
        final RejectReason reason = risk.checkRetry(order);
        if (reason == RejectReason.NONE) {
            worker.place(order, order.nextPart());
        } else if (WORTH_WAITING.contains(reason)) {
            pause(order);
        } else {
            worker.ended(order, OrderState.NOT_SENT, reason);
        }
    }

    static RejectReason cause(ModelOrder order) {
        return switch (order.attemptState == OrderState.NOT_SENT ? order.venueCode : 0) {
            case 1, 2 -> RejectReason.VENUE_RATE_LIMIT;
            case 10, 14 -> RejectReason.VENUE_UNREACHABLE;
            case 11, 21 -> RejectReason.SEND_DEADLINE;
            case 12, 13, 15 -> RejectReason.GATEWAY_FAILOVER;
            case 16, 17, 18 -> RejectReason.GATEWAY_BLOCKED;
            case 19 -> RejectReason.FIRM_EXPOSURE;
            case 20 -> RejectReason.BALANCE;
            default -> RejectReason.NONE;
        };
    }
}
