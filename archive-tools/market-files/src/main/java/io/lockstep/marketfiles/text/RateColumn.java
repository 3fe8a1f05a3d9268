package io.lockstep.marketfiles.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives one instrument's funding payments from a column of rates beside its prices. Such a column may have a rate only at funding
 * times, repeat the last payment in every row, or follow the exchange's running prediction. Rows may be added in any order.
 */
final class RateColumn {
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    private static final int USUAL_HOURS = 8;
    /** At least one change in this many is at a funding time, if the column shows the last payment. */
    private static final int ON_TIME_PARTS = 10;
    /** This many changes in a row at another interval are no accident of late or missing rows. */
    private static final int CHANGED_INTERVAL_STEPS = 4;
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

    /** The hours whose first row has a new rate. A change to 0 is only the end of a payment in a column that is filled with zeros. */
    private List<Long> changes() {
        final List<Long> changes = new ArrayList<>();
        Row before = null;
        for (final Map.Entry<Long, Hour> each : hours.entrySet()) {
            final Row row = each.getValue().first;
            if (before != null && row.ratePpb != before.ratePpb && row.ratePpb != 0) {
                changes.add(each.getKey());
            }
            before = row;
        }
        return changes;
    }

    /** The stated interval, or else the usual one that most often lies between two changes. A late or missing row shifts only a few. */
    long intervalNs() {
        if (statedHours > 0 || isPrediction()) {
            return (statedHours > 0 ? statedHours : USUAL_HOURS) * HOUR_NS;
        }
        final List<Long> changes = changes();
        final long[] counts = new long[USUAL_HOURS + 1];
        for (int i = 1; i < changes.size(); i++) {
            final long step = changes.get(i) - changes.get(i - 1);
            if (step <= USUAL_HOURS) {
                counts[(int) step]++;
            }
        }
        int interval = USUAL_HOURS;
        for (int shorter = USUAL_HOURS / 2; shorter > 0; shorter /= 2) {
            interval = counts[shorter] > Math.max(1, counts[interval]) ? shorter : interval;
        }
        return interval * HOUR_NS;
    }

    /** Whether {@link #intervalNs} is a guess: a rate that changes in every row may be paid that often, or be a prediction. */
    boolean isIntervalAssumed() {
        return announced.isEmpty() && statedHours == 0 && (isPrediction() || intervalNs() < USUAL_HOURS * HOUR_NS);
    }

    /** Whether the rate almost never changes at a funding time, although it is no running prediction. */
    boolean changesAfterFundingTimes() {
        final long interval = intervalNs() / HOUR_NS;
        final List<Long> changes = changes();
        return !isPrediction()
                && changes.stream().filter(each -> each % interval == 0).count() * ON_TIME_PARTS < changes.size();
    }

    /** The time from which the rate changes more often than it is paid, if it does. */
    OptionalLong shorterIntervalFromNs() {
        final long interval = intervalNs() / HOUR_NS;
        final List<Long> changes = isPrediction() || statedHours > 0 ? List.of() : changes();
        int steps = 0;
        for (int i = 1; i < changes.size(); i++) {
            steps = changes.get(i) - changes.get(i - 1) <= interval / 2 ? steps + 1 : 0;
            if (steps == CHANGED_INTERVAL_STEPS) {
                return OptionalLong.of(changes.get(i - steps) * HOUR_NS);
            }
        }
        return OptionalLong.empty();
    }

    /** The rate of each payment, by its time. */
    NavigableMap<Long, Long> payments() {
        final NavigableMap<Long, Long> payments = new TreeMap<>();
        announced.headMap(lastNs, true).forEach((dueNs, row) -> payments.put(dueNs, row.ratePpb));
        if (hours.isEmpty()) {
            return payments;
        }
        final long interval = intervalNs() / HOUR_NS;
        final boolean isPrediction = isPrediction();
        // A column that never changes at a funding time may show the next rate, which a strategy must not see early.
        final boolean showsLastPayment = !changesAfterFundingTimes();
        final long firstNs = hours.firstEntry().getValue().first.timeNs;
        for (Long hour = hours.firstKey(); hour != null; ) {
            final long due = Math.floorDiv(hour, interval) * interval;
            final Row row = isPrediction
                    ? lastBefore(due)
                    : showsLastPayment ? latestRate(due, due + interval) : firstAtOrBefore(due);
            if (row != null && firstNs <= due * HOUR_NS + LATE_NS) {
                payments.put(due * HOUR_NS, row.ratePpb);
            }
            hour = hours.ceilingKey(due + interval);
        }
        return payments;
    }

    private @Nullable Row lastBefore(long hour) {
        final Hour before = hours.get(hour - 1);
        return before == null ? null : before.last;
    }

    private @Nullable Row firstAtOrBefore(long hour) {
        final Map.Entry<Long, Hour> found = hours.floorEntry(hour);
        return found == null ? null : found.getValue().first;
    }

    /** Exchanges stamp many payments some milliseconds late, so a merge shows their rates only from the following row. */
    private @Nullable Row latestRate(long fromHour, long toHour) {
        return hours.subMap(fromHour, toHour).values().stream()
                .flatMap(each -> Stream.of(each.first, each.last))
                .reduce((earlier, later) -> later.ratePpb == 0 ? earlier : later)
                .orElse(null);
    }
}
