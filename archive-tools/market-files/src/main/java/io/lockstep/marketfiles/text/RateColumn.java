package io.lockstep.marketfiles.text;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Derives one instrument's funding payments from a column of rates beside its prices. Such a column may have a rate only at funding
 * times, repeat the last payment in every row, or follow the exchange's running prediction. Rows may be added in any order.
 */
final class RateColumn {
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    private static final long USUAL_HOURS = 8;
    /** A row may be stamped this much before its hour. */
    private static final long EARLY_NS = TimeUnit.SECONDS.toNanos(1);
    /** A merged column changes after a row that is at most this much after the hour. */
    private static final long LATE_NS = TimeUnit.MINUTES.toNanos(2);

    private record Row(long timeNs, long ratePpb) {}

    /** The first and the last row of an hour, and whether the rate changed in its course. */
    private record Hour(Row first, Row last, boolean hasChange) {
        Hour and(Hour other) {
            return new Hour(
                    first.timeNs <= other.first.timeNs ? first : other.first,
                    last.timeNs > other.last.timeNs ? last : other.last,
                    hasChange || other.hasChange);
        }
    }

    private final NavigableMap<Long, Hour> hours = new TreeMap<>();
    /** By funding time, the last row that announced it. */
    private final NavigableMap<Long, Row> announced = new TreeMap<>();

    private long statedHours;
    private long lastNs = Long.MIN_VALUE;
    private long previousRatePpb;
    private long previousNs;

    /**
     * @param nextFundingNs 0 if the row states none
     * @param intervalNs 0 if the row states none
     */
    void add(long timeNs, long ratePpb, long nextFundingNs, long intervalNs) {
        final Row row = new Row(timeNs, ratePpb);
        lastNs = Math.max(lastNs, timeNs);
        if (nextFundingNs != 0) {
            announced.merge(nextFundingNs, row, (a, b) -> a.timeNs > b.timeNs ? a : b);
            return;
        }
        statedHours = statedHours == 0 ? intervalNs / HOUR_NS : statedHours;
        final boolean hasChange = ratePpb != previousRatePpb
                && ratePpb != 0
                && previousRatePpb != 0
                && hour(timeNs) == hour(previousNs)
                && Math.min(timeNs, previousNs) - hour(timeNs) * HOUR_NS > LATE_NS;
        hours.merge(hour(timeNs), new Hour(row, row, hasChange), Hour::and);
        previousRatePpb = ratePpb;
        previousNs = timeNs;
    }

    private static long hour(long timeNs) {
        return Math.floorDiv(timeNs + EARLY_NS, HOUR_NS);
    }

    private boolean isPrediction() {
        return hours.values().stream().anyMatch(Hour::hasChange);
    }

    /** The stated interval, or else the longest usual one that explains all changes of the rate. */
    long intervalNs() {
        if (statedHours > 0 || isPrediction()) {
            return (statedHours > 0 ? statedHours : USUAL_HOURS) * HOUR_NS;
        }
        long interval = USUAL_HOURS;
        long changedHour = 0;
        Row before = null;
        for (final Map.Entry<Long, Hour> each : hours.entrySet()) {
            final Hour hour = each.getValue();
            if (before != null && hour.first.ratePpb != before.ratePpb && hour.first.ratePpb != 0) {
                while (changedHour != 0 && (each.getKey() - changedHour) % interval != 0) {
                    interval /= 2;
                }
                changedHour = each.getKey();
            }
            before = hour.first;
        }
        return interval * HOUR_NS;
    }

    /** Whether {@link #intervalNs} is a guess: a rate that changes in every row may be paid that often, or be a prediction. */
    boolean isIntervalAssumed() {
        return announced.isEmpty() && statedHours == 0 && (isPrediction() || intervalNs() < USUAL_HOURS * HOUR_NS);
    }

    /** The rate of each payment, by its time. */
    NavigableMap<Long, Long> payments() {
        final NavigableMap<Long, Long> payments = new TreeMap<>();
        announced.headMap(lastNs, true).forEach((dueNs, row) -> payments.put(dueNs, row.ratePpb));
        final long intervalNs = intervalNs();
        final boolean isPrediction = isPrediction();
        hours.forEach((number, hour) -> {
            final Hour before = hours.get(number - 1);
            if (number * HOUR_NS % intervalNs != 0) {
                return;
            } else if (isPrediction && before != null) {
                payments.put(number * HOUR_NS, before.last.ratePpb);
            } else if (!isPrediction && (before != null || hour.first.timeNs - number * HOUR_NS <= LATE_NS)) {
                payments.put(number * HOUR_NS, (hour.first.ratePpb == 0 ? hour.last : hour.first).ratePpb);
            }
        });
        return payments;
    }
}
