package io.lockstep.events.alerts;

import java.time.Duration;

/**
 * The adjustable values of the alert rules.
 *
 * @param lossLimitPercent the share of a daily-loss or drawdown limit from which a loss is near it
 * @param delay how long stale market data, a venue outage or an order in doubt must last, and how long it must be over
 * @param clusterTimeout the time without a log entry after which the cluster counts as lost
 */
public record Thresholds(int lossLimitPercent, Duration delay, Duration clusterTimeout) {
    public static final Thresholds DEFAULT = new Thresholds(80, Duration.ofSeconds(10), Duration.ofSeconds(15));
}
