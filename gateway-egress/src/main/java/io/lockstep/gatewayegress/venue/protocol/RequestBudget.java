package io.lockstep.gatewayegress.venue.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * How much may still be asked of the venue: weight per minute and orders per interval, kept below its limits. It counts
 * what is sent, and believes the venue where that counts more, since others may speak from the same address. Intervals
 * begin as the venue's do: with its minutes, and its tens of seconds. For one account, beside others of the same address; all
 * times are the venue's.
 */
public final class RequestBudget {
    /** What a request is for. */
    public enum Use {
        PLACE,
        /** Cancels, and what keeps the venue from cancelling by itself. */
        CANCEL,
        /** Queries, and what keeps the session alive. */
        QUERY
    }

    /** Whether a request may go. */
    public enum Verdict {
        NOW,
        /** A limit is near. */
        OVER_BUDGET,
        /** The venue said to wait. */
        TOLD_TO_WAIT
    }

    /** What a limit counts. */
    public enum Counted {
        WEIGHT,
        ORDERS,
        /** Requests of any kind and weight. */
        REQUESTS
    }

    /** Of a limit, in percent: queries leave room for cancels and orders, and all leave some for what we cannot count. */
    private static final int QUERY_SHARE = 70;

    private static final int TAKEOVER_SHARE = 85;
    private static final int SHARE = 90;

    private static final int MOST_LIMITS = 16;
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long LONGEST_WAIT_NS = TimeUnit.DAYS.toNanos(3);

    private static final long IN_FLIGHT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long UNTOLD = -1;

    private final AddressLimits address;
    private final List<Limit> orders = new ArrayList<>();
    private long unansweredOrders;
    private long ordersStoppedUntilNs;
    private int queryShare = QUERY_SHARE;
    private long spentNs = -MINUTE_NS;
    private long spentInEarlierMinuteNs = -MINUTE_NS;
    private long stops;
    private long refusedOrders;

    /** Of this account nothing is spent yet. */
    public RequestBudget(AddressLimits address) {
        this.address = address;
    }

    /** A limit that holds until the venue tells its own. The first is that of weight. */
    public RequestBudget limit(Counted counted, long intervalNs, long most) {
        if (find(counted, intervalNs) == null) {
            ofKind(counted).add(new Limit(counted, intervalNs, most));
        }
        return this;
    }

    private List<Limit> ofKind(Counted counted) {
        return counted == Counted.ORDERS ? orders : address.limits;
    }

    private @Nullable Limit find(Counted counted, long intervalNs) {
        final List<Limit> limits = ofKind(counted);
        for (int i = 0; i < limits.size(); i++) {
            final Limit limit = limits.get(i);
            if (limit.counted == counted && limit.intervalNs == intervalNs) {
                return limit;
            }
        }
        return null;
    }

    /** Whether a request may go now. Where it does, {@link #spend} follows. */
    public Verdict ask(long venueNs, Use use, int weight) {
        if (venueNs < address.stoppedUntilNs || (use == Use.PLACE && venueNs < ordersStoppedUntilNs)) {
            return Verdict.TOLD_TO_WAIT;
        }
        return hasRoom(address.limits, venueNs, use, weight) && hasRoom(orders, venueNs, use, weight)
                ? Verdict.NOW
                : Verdict.OVER_BUDGET;
    }

    void setTakingOver(boolean isTakingOver) {
        queryShare = isTakingOver ? TAKEOVER_SHARE : QUERY_SHARE;
    }

    private boolean hasRoom(List<Limit> limits, long venueNs, Use use, int weight) {
        for (int i = 0; i < limits.size(); i++) {
            final Limit limit = limits.get(i);
            limit.at(venueNs);
            final long more = cost(limit, use, weight);
            final long share = use == Use.QUERY ? queryShare : SHARE;
            if (more > 0 && (limit.count + more) * 100 > limit.most * share) {
                return false;
            }
        }
        return true;
    }

    private long lastSpentBeforeThisMinuteNs(long venueNs) {
        return spentNs / MINUTE_NS < venueNs / MINUTE_NS ? spentNs : spentInEarlierMinuteNs;
    }

    /** A slow response can carry the previous minute's count, which would use up the new minute too. */
    private boolean mayBeOfEarlierMinute(long venueNs) {
        return venueNs - lastSpentBeforeThisMinuteNs(venueNs) < IN_FLIGHT_NS;
    }

    public void spend(long venueNs, Use use, int weight) {
        spentInEarlierMinuteNs = lastSpentBeforeThisMinuteNs(venueNs);
        spentNs = venueNs;
        spend(address.limits, venueNs, use, weight);
        spend(orders, venueNs, use, weight);
        unansweredOrders += use == Use.PLACE ? 1 : 0;
    }

    private static void spend(List<Limit> limits, long venueNs, Use use, int weight) {
        for (int i = 0; i < limits.size(); i++) {
            final Limit limit = limits.get(i);
            limit.at(venueNs);
            limit.count += cost(limit, use, weight);
        }
    }

    /** An order that was sent is answered, or will not be. */
    public void answeredOrder() {
        unansweredOrders--;
    }

    /** An order traded for the first time, and the venue counts only those that did not. */
    public void filledOrder() {
        orders.forEach(limit -> limit.count = Math.max(0, limit.count - 1));
    }

    private static long cost(Limit limit, Use use, int weight) {
        return switch (limit.counted) {
            case WEIGHT -> weight;
            case ORDERS -> use == Use.PLACE ? 1 : 0;
            case REQUESTS -> 1;
        };
    }

    public void refusedOrder() {
        refusedOrders++;
    }

    /** The venue counted so much weight in this minute. */
    public void onUsedWeight(long venueNs, long used) {
        final Limit weight = find(Counted.WEIGHT, MINUTE_NS);
        if (weight != null && !mayBeOfEarlierMinute(venueNs)) {
            weight.at(venueNs);
            weight.count = Math.max(weight.count, used);
        }
    }

    /** The venue told a limit, and not how much of it is used. */
    public void onLimit(long venueNs, Counted counted, long intervalNs, long most) {
        onLimit(venueNs, counted, intervalNs, most, UNTOLD);
    }

    /** The venue told a limit, and how much of it is used: of orders that may be less than was sent, where some have traded. */
    public void onLimit(long venueNs, Counted counted, long intervalNs, long most, long used) {
        @Nullable Limit known = find(counted, intervalNs);
        if (known == null && ofKind(counted).size() >= MOST_LIMITS) {
            return;
        }
        if (known == null) {
            known = new Limit(counted, intervalNs, most);
            ofKind(counted).add(known);
        }
        known.most = most;
        known.at(venueNs);
        if (counted == Counted.ORDERS && used != UNTOLD) {
            known.count = used + unansweredOrders;
        } else if (!mayBeOfEarlierMinute(venueNs)) {
            known.count = Math.max(known.count, used);
        }
    }

    /**
     * The venue said to stop.
     *
     * @param untilNs as it says; the end of the minute where it does not, {@code Long.MIN_VALUE}
     * @param onlyOrders of orders there are too many, everything else may go on
     */
    public void onStop(long venueNs, long untilNs, boolean onlyOrders) {
        stops++;
        final long endOfMinuteNs = (Math.floorDiv(venueNs, MINUTE_NS) + 1) * MINUTE_NS;
        final long stopNs = untilNs == Long.MIN_VALUE ? endOfMinuteNs : Math.min(untilNs, venueNs + LONGEST_WAIT_NS);
        if (onlyOrders) {
            ordersStoppedUntilNs = Math.max(ordersStoppedUntilNs, stopNs);
        } else {
            address.stoppedUntilNs = Math.max(address.stoppedUntilNs, stopNs);
        }
    }

    /** How often the venue said to stop. */
    public long stops() {
        return stops;
    }

    /** Orders that were not sent for want of budget. */
    public long refusedOrders() {
        return refusedOrders;
    }

    /** In this minute, as far as is known. */
    public long usedWeight(long venueNs) {
        final Limit weight = address.limits.getFirst();
        weight.at(venueNs);
        return weight.count;
    }

    /** Per minute. */
    public long weightLimit() {
        return address.limits.getFirst().most;
    }
}
