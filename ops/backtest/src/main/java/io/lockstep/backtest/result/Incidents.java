package io.lockstep.backtest.result;

import io.lockstep.archivetools.figures.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The events after which a backtest did not trade as its strategy intended. */
final class Incidents {
    private final Map<String, String> halts = new LinkedHashMap<>();
    private final Map<String, String> firstMisses = new LinkedHashMap<>();
    private final Map<String, Long> missCounts = new LinkedHashMap<>();

    private long haltedNs;
    private long missedNs;
    private long filledLimits;
    private long expiredLimits;
    private long haltedDay = -1;

    /** Only the first halt of each subject is reported. */
    void onHalt(long timeNs, String subject, String cause) {
        haltedNs = haltedNs == 0 ? timeNs : haltedNs;
        halts.computeIfAbsent(
                subject, _ -> "trading of " + subject + " was halted at " + Words.millisecond(timeNs) + ": " + cause);
    }

    /** A halt that ends at midnight is counted once a day, and does not end the backtest's trading. */
    void onDailyHalt(long timeNs) {
        final long day = TimeUnit.NANOSECONDS.toDays(timeNs);
        if (day != haltedDay) {
            haltedDay = day;
            count(timeNs, "the cell", "cell.daily-loss was exceeded, which halted entries until midnight UTC");
        }
    }

    void onMissedTarget(long timeNs, String symbol, String reason) {
        missedNs = missedNs == 0 ? timeNs : missedNs;
        count(timeNs, symbol, reason);
    }

    void onIsolatedLiquidation(long timeNs, String symbol) {
        count(timeNs, symbol, "a position was liquidated and lost its isolated margin");
    }

    void onLimitFilled() {
        filledLimits++;
    }

    void onLimitExpired() {
        expiredLimits++;
    }

    private void count(long timeNs, String symbol, String reason) {
        firstMisses.computeIfAbsent(reason, _ -> symbol + " at " + Words.millisecond(timeNs));
        missCounts.merge(reason, 1L, Long::sum);
    }

    /** 0 without a halt. A gateway that has stopped sending shows as a missed target, or else at the end. */
    long haltedNs(boolean isGateClosed, long endNs) {
        return haltedNs != 0 || !isGateClosed ? haltedNs : missedNs != 0 ? missedNs : endNs;
    }

    List<String> warnings() {
        final List<String> warnings = new ArrayList<>(halts.values());
        missCounts.forEach((reason, count) -> warnings.add(
                reason + " (" + (count == 1 ? "" : count + " times, first ") + firstMisses.get(reason) + ")"));
        if (expiredLimits > filledLimits) {
            warnings.add(expiredLimits + " of " + (expiredLimits + filledLimits)
                    + " limit orders expired or were cancelled unfilled: check their prices and timeouts");
        }
        return warnings;
    }
}
