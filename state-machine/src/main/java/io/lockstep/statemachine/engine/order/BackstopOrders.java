package io.lockstep.statemachine.engine.order;

import io.lockstep.statemachine.engine.Outputs;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.outbox.Outbox;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.lockstep.statemachine.engine.risk.Supervision;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.engine.time.EngineClock;

/** The life of one backstop: an order with a single attempt, which reserves nothing and passes no risk check. */
public final class BackstopOrders {
    /** With the pauses between them, this many failures take half a minute. */
    static final int MAX_FAILURES = 6;

    private final EngineClock clock;
    private final SyntheticOrders orders;
    private final Outbox outbox;
    private final OrderDesk desk;
    private final OrderWorker worker;
    private final Supervision supervision;
    private final Outputs out;
    private final OrderTerms terms = new OrderTerms();

    public BackstopOrders(
            EngineClock clock,
            SyntheticOrders orders,
            Outbox outbox,
            OrderDesk desk,
            Supervision supervision,
            Outputs out) {
        this.clock = clock;
        this.orders = orders;
        this.outbox = outbox;
        this.desk = desk;
        worker = desk.worker();
        this.supervision = supervision;
        this.out = out;
    }

    void place(Shard shard, int ownerId, Side side, long lots, long triggerTicks) {
        final SyntheticOrder backstop = open(orders.newOrderId(), shard, ownerId, side, lots, triggerTicks);
        backstop.attempt.setOwnerId(shard.account().ownerTag(ownerId));
        backstop.attempt.placeEntry = outbox.place(backstop, shard.limit(RiskLimit.PLACE_WITHIN_NS));
        out.orderChanged(backstop);
    }

    /** Takes over a backstop that the log has lost. It is in doubt until the gateway has looked it up. */
    public void adopt(Shard shard, int ownerId, ExecutionReport report) {
        final SyntheticOrder backstop =
                open(report.orderId(), shard, ownerId, report.side(), report.quantityLots(), report.priceTicks());
        backstop.state = OrderState.IN_DOUBT;
        backstop.attempt.state = OrderState.IN_DOUBT;
        backstop.attempt.setOwnerId(shard.account().ownerTag(report.ownerId()));
        backstop.attempt.placeEntry = outbox.resolve(backstop);
        shard.changeInDoubt(1);
        out.orderChanged(backstop);
    }

    private SyntheticOrder open(long orderId, Shard shard, int ownerId, Side side, long lots, long triggerTicks) {
        terms.begin(side, lots)
                .type(OrderType.STOP_MARKET, 0)
                .trigger(TriggerBy.LAST, triggerTicks, 0)
                .flags(false, true);
        final SyntheticOrder backstop = orders.add(orderId);
        backstop.begin(shard, ownerId, terms);
        backstop.state = OrderState.PENDING;
        backstop.attempt.begin(Attempt.BACKSTOP, triggerTicks, lots);
        orders.moveToBackstops(backstop);
        shard.backstops().placedNs = clock.nowNs();
        desk.policy().backstops().onPlaced(backstop);
        return backstop;
    }

    /** Requests the cancellation, again if the venue has refused it. */
    void cancel(SyntheticOrder backstop) {
        backstop.goal = SyntheticOrder.Goal.CANCEL;
        worker.requestCancel(backstop);
    }

    void onAttempt(SyntheticOrder backstop, ExecutionKind event) {
        final boolean hasChanged = backstop.state != backstop.attempt.state;
        worker.backstops.add(backstop.shard());
        backstop.state = backstop.attempt.state;
        if (hasChanged || event == ExecutionKind.FILL) {
            out.orderChanged(backstop);
        }
        if (backstop.isEnded()) {
            countOutcome(backstop);
            orders.moveToEnded(backstop);
        } else if (hasChanged) {
            final boolean isUnsent = backstop.attempt.cancelRequest == RequestState.NONE;
            if (isUnsent && desk.policy().backstops().reconsidersCancel(backstop.shard())) {
                backstop.goal = SyntheticOrder.Goal.FILL; // the review cancels it if it is still obsolete
            }
            worker.requestCancel(backstop);
        }
    }

    private void countOutcome(SyntheticOrder backstop) {
        final Shard shard = backstop.shard();
        final ShardBackstops state = shard.backstops();
        if (backstop.filledLots > 0
                || (backstop.goal == SyntheticOrder.Goal.CANCEL && backstop.state == OrderState.CANCELLED)) {
            state.failures = 0;
            return;
        }
        desk.policy().backstops().onFailed(backstop);
        if (backstop.state == OrderState.NOT_SENT) {
            state.failures = Math.max(1, state.failures); // the venue has not objected, so the pause does not grow
        } else {
            if (backstop.state == OrderState.CANCELLED) {
                desk.policy().backstops().onCancelledOutside(backstop);
            }
            state.failures = Math.min(MAX_FAILURES, state.failures + 1);
            if (state.failures == MAX_FAILURES && shard.scope().state() == TradingState.ACTIVE) {
                supervision.set(shard.scope(), TradingState.REDUCING, StateCause.BACKSTOP_MISSING);
            }
        }
    }
}
