package io.lockstep.backtest.drift;

import io.lockstep.archivetools.metrics.Latest;
import io.lockstep.backtest.fork.Execution;
import io.lockstep.backtest.fork.StrategyAccount;
import io.lockstep.events.AttemptSent;
import io.lockstep.events.AttemptUpdated;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.OrderRejected;
import io.lockstep.events.StrategyRef;
import io.lockstep.events.decode.EngineUnits;
import io.lockstep.events.stream.EventListener;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.Attempt;
import io.lockstep.statemachine.engine.order.NotSentCause;
import io.lockstep.statemachine.engine.order.OrderState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.agrona.collections.LongArrayList;
import org.jspecify.annotations.Nullable;

/** Records the orders and fills of a strategy in one engine. */
final class Activity {
    private static final int MAX_ROUND_TRIPS = 100_000;
    private static final Set<NotSentCause> OUTAGES = EnumSet.of(
            NotSentCause.DISCONNECTED,
            NotSentCause.LEASE_CHANGED,
            NotSentCause.SHUTDOWN,
            NotSentCause.NOT_READY,
            NotSentCause.ABSENT,
            NotSentCause.KILL_FILE);

    /** Rejections that only repeat what {@link OutageMonitor} reports. */
    private static final Set<RejectReason> DURING_OUTAGES =
            EnumSet.of(RejectReason.HALTED, RejectReason.REDUCING, RejectReason.NO_GATEWAY);

    private final String name;
    private final List<Execution> executions = new ArrayList<>();
    private final StrategyAccount account;
    private final Incidents incidents = new Incidents();
    private final Latest<AttemptSent> unanswered = new Latest<>();
    private final Map<Integer, LongArrayList> roundTripsNs = new HashMap<>();
    private int roundTrips;

    /** The send time of each order, by shard and signed limit price. */
    private final Map<OrderKey, LongArrayList> sentNs = new HashMap<>();

    private record OrderKey(int shardId, long signedTicks) {}

    Activity(String name) {
        this.name = name;
        account = new StrategyAccount(name, executions::add);
    }

    EventListener listener() {
        return account.and(EventListener.of(
                EnumSet.of(EventKind.ATTEMPT_SENT, EventKind.ATTEMPT_UPDATED, EventKind.ORDER_REJECTED),
                this::onEvent));
    }

    private void onEvent(Event event) {
        switch (event) {
            case AttemptSent sent
            when isOwn(sent.strategy()) && sent.attempt() != Attempt.BACKSTOP && !sent.repeated() -> onSent(sent);
            case AttemptUpdated update
            when update.state() != OrderState.PENDING && update.state() != OrderState.IN_DOUBT -> onResponse(update);
            case OrderRejected rejected
            when isOwn(rejected.strategy()) && !DURING_OUTAGES.contains(rejected.reason()) ->
                incidents.reject(
                        rejected.shard().id(),
                        rejected.side().sign(),
                        Cause.REJECTIONS,
                        "risk check " + rejected.reason(),
                        event.timeNs());
            default -> {}
        }
    }

    private boolean isOwn(@Nullable StrategyRef strategy) {
        return strategy != null && strategy.name().equals(name);
    }

    private void onSent(AttemptSent sent) {
        unanswered.put(sent.orderId(), sent);
        final StrategyAccount.Holding holding =
                account.holdings().get(sent.shard().id());
        if (holding != null && sent.price() != null) {
            final long ticks = EngineUnits.ticks(holding.instrument(), sent.price());
            sentNs.computeIfAbsent(
                            new OrderKey(sent.shard().id(), sent.side().sign() * ticks), _ -> new LongArrayList())
                    .addLong(sent.timeNs());
        }
    }

    private void onResponse(AttemptUpdated update) {
        final AttemptSent sent = unanswered.get(update.orderId());
        if (sent == null || sent.attempt() != update.attempt()) {
            return;
        }
        unanswered.remove(update.orderId());
        if (update.state() == OrderState.REJECTED) {
            incidents.reject(
                    sent.shard().id(),
                    sent.side().sign(),
                    Cause.REJECTIONS,
                    "venue error " + update.venueCode(),
                    sent.timeNs());
        } else if (update.state() == OrderState.NOT_SENT) {
            final NotSentCause cause = NotSentCause.of(update.venueCode());
            incidents.reject(
                    sent.shard().id(),
                    sent.side().sign(),
                    OUTAGES.contains(cause) ? Cause.DOWNTIME : Cause.REJECTIONS,
                    "not sent: " + cause.meaning(),
                    sent.timeNs());
        } else if (roundTrips < MAX_ROUND_TRIPS) {
            roundTrips++;
            roundTripsNs
                    .computeIfAbsent(sent.shard().id(), _ -> new LongArrayList())
                    .addLong(update.timeNs() - sent.timeNs());
        }
    }

    /** Whether this side sent the limit order of the other side's execution too. */
    boolean hasSent(Execution other, long withinNs) {
        final LongArrayList times = sentNs.get(new OrderKey(other.shardId(), other.sign() * other.limitTicks()));
        if (times == null) {
            return false;
        }
        final int found = Collections.binarySearch(times, other.sentNs() - withinNs);
        final int next = found < 0 ? -found - 1 : found;
        return next < times.size() && times.getLong(next) <= other.sentNs() + withinNs;
    }

    List<Execution> executions() {
        return executions;
    }

    StrategyAccount account() {
        return account;
    }

    Incidents incidents() {
        return incidents;
    }

    /** The times from sending an order to its first response. */
    LongStream roundTripsNs(Set<Integer> shardIds) {
        return roundTripsNs.entrySet().stream()
                .filter(each -> shardIds.contains(each.getKey()))
                .flatMapToLong(each -> each.getValue().longStream());
    }
}
