package io.lockstep.marketfiles.events;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Finds an instrument's funding interval from its earliest payments, which may be added in any order. */
public final class FundingSchedule {
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);
    private static final int HOURS_PER_DAY = 24;

    /** More than two, so that a missing payment does not double the interval. */
    private static final int PAYMENTS = 4;

    /** By the nearest hour, because exchanges stamp a payment some milliseconds late. */
    private final NavigableMap<Long, Long> statedNs = new TreeMap<>();

    private long lastNs;

    /** @param statedIntervalNs 0 if the data states none */
    public void add(long timeNs, long statedIntervalNs) {
        if (timeNs != lastNs) {
            lastNs = timeNs;
            statedNs.put((timeNs + HOUR_NS / 2) / HOUR_NS, statedIntervalNs);
            if (statedNs.size() > PAYMENTS) {
                statedNs.pollLastEntry();
            }
        }
    }

    /** The stated interval, or else the shortest step if that divides a day; otherwise 0. */
    public long intervalNs() {
        long hours = Long.MAX_VALUE;
        for (final Map.Entry<Long, Long> payment : statedNs.entrySet()) {
            if (payment.getValue() > 0) {
                return payment.getValue();
            }
            final Long next = statedNs.higherKey(payment.getKey());
            hours = next == null ? hours : Math.min(hours, next - payment.getKey());
        }
        return HOURS_PER_DAY % hours == 0 ? hours * HOUR_NS : 0;
    }
}
