package io.lockstep.backtest.result;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Slots;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The order funnel: how many orders were proposed, passed the risk checks, were sent and were filled, and why others were not. */
public final class Funnel {
    /** How often something happened, and when it happened first. */
    public static final class Count {
        private final long firstNs;
        private long count;

        private Count(long firstNs) {
            this.firstNs = firstNs;
        }

        public long firstNs() {
            return firstNs;
        }

        public long count() {
            return count;
        }
    }

    /** The activity of one strategy. */
    public static final class Activity {
        private final int shardId;
        private final Map<String, Reason> reasons = new LinkedHashMap<>();

        /** Names are nearly always literals, which are found faster by identity than in the map. */
        private final String[] firstNames = new String[8];

        private final Reason[] firstReasons = new Reason[8];
        private long wanted;

        private Activity(int shardId) {
            this.shardId = shardId;
        }

        @SuppressWarnings("ReferenceEquality")
        private Reason reason(String name) {
            for (int i = 0; i < firstNames.length; i++) {
                if (firstNames[i] == name) {
                    return firstReasons[i];
                }
            }
            final int index = reasons.size();
            final Reason reason = reasons.computeIfAbsent(name, _ -> new Reason());
            if (index < reasons.size() && index < firstNames.length) {
                firstNames[index] = name;
                firstReasons[index] = reason;
            }
            return reason;
        }

        /** The strategy's first shard. */
        public int shardId() {
            return shardId;
        }

        /** The strategy's {@code because} values, by name. */
        public Map<String, Reason> reasons() {
            return reasons;
        }

        /** The number of orders it proposed. */
        public long wanted() {
            return wanted;
        }
    }

    private final long[] closed = new long[RejectReason.values().length];
    private final SignalStats signals = new SignalStats();
    private final Slots<Activity> strategies = new Slots<>();
    private final Map<RejectReason, Count> refusals = new EnumMap<>(RejectReason.class);
    private final Map<Integer, Count> venueRefusals = new TreeMap<>();
    private @Nullable Count notSent;
    private @Nullable RuntimeException thrown;
    private long looked;
    private long wanted;
    private long sent;
    private long accepted;
    private long filled;

    void addStrategy(int strategyId, int shardId) {
        strategies.put(strategyId, new Activity(shardId));
    }

    void onMarketEvent(RejectReason gate) {
        looked++;
        closed[gate.ordinal()]++;
    }

    void onReason(int strategyId, String name, long value, long threshold) {
        strategies.get(strategyId).reason(name).on(value, threshold);
    }

    void onWanted(int strategyId, long timeNs, RejectReason refusal) {
        wanted++;
        final Activity activity = strategies.find(strategyId);
        if (activity != null) {
            activity.wanted++;
        }
        if (refusal != RejectReason.NONE) {
            refusals.computeIfAbsent(refusal, _ -> new Count(timeNs)).count++;
        }
    }

    void onThrown(RuntimeException e) {
        thrown = thrown == null ? e : thrown;
    }

    void onSent() {
        sent++;
    }

    void onAccepted() {
        accepted++;
    }

    void onVenueRefusal(long timeNs, int venueCode) {
        venueRefusals.computeIfAbsent(venueCode, _ -> new Count(timeNs)).count++;
    }

    void onNotSent(long timeNs) {
        notSent = notSent == null ? new Count(timeNs) : notSent;
        notSent.count++;
    }

    void onFilled() {
        filled++;
    }

    /** The number of market events delivered to strategies. */
    public long looked() {
        return looked;
    }

    /** The number of market events at which every order would have been rejected, by reason. */
    public Map<RejectReason, Long> closed() {
        final Map<RejectReason, Long> counts = new EnumMap<>(RejectReason.class);
        for (final RejectReason reason : RejectReason.values()) {
            if (reason != RejectReason.NONE && closed[reason.ordinal()] > 0) {
                counts.put(reason, closed[reason.ordinal()]);
            }
        }
        return counts;
    }

    /** The signals and log lines of portfolio strategies. */
    public SignalStats signals() {
        return signals;
    }

    /** By strategy id. */
    public Map<Integer, Activity> strategies() {
        final Map<Integer, Activity> all = new TreeMap<>();
        for (int id = 0; id < strategies.end(); id++) {
            if (strategies.find(id) != null) {
                all.put(id, strategies.get(id));
            }
        }
        return all;
    }

    /** The first exception that stopped a strategy, or null. */
    public @Nullable RuntimeException thrown() {
        return thrown;
    }

    /** The number of new orders that strategies proposed. */
    public long wanted() {
        return wanted;
    }

    /** The number of proposed orders that passed the risk checks. */
    public long allowed() {
        return wanted - refusals.values().stream().mapToLong(Count::count).sum();
    }

    public Map<RejectReason, Count> refusals() {
        return refusals;
    }

    /** The number of requests for the venue; an amended order is sent again. */
    public long sent() {
        return sent;
    }

    public long accepted() {
        return accepted;
    }

    /** By the venue's error code. */
    public Map<Integer, Count> venueRefusals() {
        return venueRefusals;
    }

    /** Requests that failed the gateway's own checks, or null. */
    public @Nullable Count notSent() {
        return notSent;
    }

    /** The number of requests that were filled fully or partly. */
    public long filled() {
        return filled;
    }
}
