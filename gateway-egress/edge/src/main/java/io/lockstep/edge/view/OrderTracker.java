package io.lockstep.edge.view;

import io.lockstep.codecs.Unit;
import io.lockstep.edge.model.Decimal;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.model.Order;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.Attempt;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.RequestState;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.wire.Names;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates an order's attempts and fills, because the engine keeps only the latest attempt. An event has only the attempts that
 * changed; otherwise an order that is requoted often would repeat all of them each time.
 */
final class OrderTracker {
    private static final int MAX_ATTEMPTS = 20;

    /** The venue's side of an attempt. */
    record Progress(
            OrderState state,
            long filledLots,
            long venueOrderId,
            int venueCode,
            RequestState place,
            RequestState cancel) {
        private static final Progress PENDING =
                new Progress(OrderState.PENDING, 0, 0, 0, RequestState.PENDING, RequestState.NONE);
    }

    /** An order in the history store. */
    record Row(
            long openedNs,
            BigInteger filledTickLots,
            long filledLots,
            @Nullable Order order,
            boolean open,
            List<AttemptRow> attempts) {}

    /** An attempt in the history store. */
    record AttemptRow(int number, Progress progress, long priceTicks, long quantityLots) {}

    private static final class TrackedAttempt {
        private final int number;
        private Progress progress = Progress.PENDING;
        private long priceTicks;
        private long quantityLots;
        private Order.@Nullable Attempt published;

        private TrackedAttempt(int number) {
            this.number = number;
        }

        private Order.Attempt describe(Instrument instrument) {
            return new Order.Attempt(
                    number,
                    progress.state,
                    Decimal.quantity(instrument, quantityLots),
                    Decimal.quantity(instrument, progress.filledLots),
                    Decimal.optionalPrice(instrument, priceTicks),
                    progress.place,
                    progress.cancel,
                    progress.venueOrderId == 0 ? null : Long.toString(progress.venueOrderId),
                    progress.venueCode == 0 ? null : progress.venueCode);
        }
    }

    private final ArrayDeque<TrackedAttempt> attempts = new ArrayDeque<>();
    private final Set<TrackedAttempt> touched = new LinkedHashSet<>();
    private final long openedNs;
    private BigInteger filledTickLots = BigInteger.ZERO;
    private long filledLots;
    private volatile @Nullable Order order;
    private volatile boolean isOpen = true;

    OrderTracker(long openedNs) {
        this.openedNs = openedNs;
    }

    OrderTracker(Row row) {
        this(row.openedNs);
        filledTickLots = row.filledTickLots;
        filledLots = row.filledLots;
        order = row.order;
        isOpen = row.open;
        final List<Order.Attempt> published = row.order == null ? List.of() : row.order.attempts();
        for (final AttemptRow each : row.attempts) {
            final TrackedAttempt attempt = new TrackedAttempt(each.number);
            attempt.progress = each.progress;
            attempt.priceTicks = each.priceTicks;
            attempt.quantityLots = each.quantityLots;
            attempt.published = attempts.size() < published.size() ? published.get(attempts.size()) : null;
            attempts.add(attempt);
        }
    }

    Row row() {
        return new Row(
                openedNs,
                filledTickLots,
                filledLots,
                order,
                isOpen,
                attempts.stream()
                        .map(each -> new AttemptRow(each.number, each.progress, each.priceTicks, each.quantityLots))
                        .toList());
    }

    private TrackedAttempt touch(int number) {
        TrackedAttempt attempt = attempts.stream()
                .filter(each -> each.number == number)
                .findFirst()
                .orElse(null);
        if (attempt == null) {
            attempt = new TrackedAttempt(number);
            attempts.addLast(attempt);
            if (attempts.size() > MAX_ATTEMPTS) {
                attempts.removeFirst();
            }
        }
        touched.add(attempt);
        return attempt;
    }

    void onAttempt(int number, Progress progress) {
        touch(number).progress = progress;
    }

    /** A snapshot has only the latest attempt. */
    void restore(Attempt latest) {
        if (latest.number() > 0) {
            onAttempt(
                    latest.number(),
                    new Progress(
                            latest.state(),
                            latest.filledLots(),
                            latest.venueOrderId(),
                            latest.venueCode(),
                            latest.placeRequest(),
                            latest.cancelRequest()));
        }
    }

    void onFill(long priceTicks, long lots) {
        filledTickLots = filledTickLots.add(BigInteger.valueOf(priceTicks).multiply(BigInteger.valueOf(lots)));
        filledLots += lots;
    }

    /** Updates the order after a log entry, and returns it with the attempts that changed. */
    Order update(SyntheticOrder source, Names names, long nowNs) {
        if (source.attempt().number() > 0) {
            final TrackedAttempt latest = touch(source.attempt().number());
            latest.priceTicks = source.attempt().priceTicks();
            latest.quantityLots = source.attempt().quantityLots();
        }
        final List<Order.Attempt> changed = new ArrayList<>();
        for (final TrackedAttempt attempt : touched) {
            final Order.Attempt now = attempt.describe(source.shard().instrument());
            if (!now.equals(attempt.published)) {
                attempt.published = now;
                changed.add(now);
            }
        }
        touched.clear();
        final Order.Details details = details(source, names, nowNs);
        isOpen = !source.isEnded();
        order = new Order(
                details,
                attempts.stream()
                        .map(each -> Objects.requireNonNull(each.published))
                        .toList());
        return new Order(details, List.copyOf(changed));
    }

    private Order.Details details(SyntheticOrder source, Names names, long nowNs) {
        final Instrument instrument = source.shard().instrument();
        final OrderTerms terms = source.terms();
        final long extraLots = Math.min(source.purpose().extraLots(), source.leavesLots());
        final boolean hasReason = source.reason() != RejectReason.NONE;
        return new Order.Details(
                source.orderId(),
                names.shard(source.shard().shardId()),
                Strategies.owner(source.strategyId(), names),
                source.state(),
                hasReason ? source.reason() : null,
                hasReason ? source.reason().meaning() : null,
                terms.side(),
                terms.type(),
                terms.timeInForce(),
                Decimal.optionalPrice(instrument, terms.priceTicks()),
                Decimal.optionalPrice(instrument, terms.triggerTicks()),
                Decimal.quantity(instrument, terms.quantityLots()),
                Decimal.quantity(instrument, source.filledLots()),
                filledLots == 0
                        ? null
                        : Decimal.price(
                                instrument,
                                filledTickLots
                                        .divide(BigInteger.valueOf(filledLots))
                                        .longValue()),
                terms.trailingPpm() == 0 ? null : Unit.PPM.format(terms.trailingPpm()),
                terms.algorithm() == Algorithm.NONE ? null : terms.algorithm(),
                source.listKind() == ListKind.SINGLE ? null : source.listKind(),
                terms.isPostOnly() ? Boolean.TRUE : null,
                terms.isReduceOnly() ? Boolean.TRUE : null,
                source.role() == OrderRole.UNSPECIFIED ? null : source.role(),
                source.ownerId() == Owner.ANY ? null : Strategies.owner(source.ownerId(), names),
                extraLots <= 0 ? null : Decimal.quantity(instrument, extraLots),
                Json.time(openedNs),
                Json.time(nowNs));
    }

    /** As of the last update, with all retained attempts; null before the first. */
    @Nullable
    Order order() {
        return order;
    }

    boolean isOpen() {
        return isOpen;
    }
}
