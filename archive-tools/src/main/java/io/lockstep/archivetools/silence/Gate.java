package io.lockstep.archivetools.silence;

import io.lockstep.archivetools.text.UnitWords;
import io.lockstep.statemachine.engine.market.Instrument;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** What held a strategy, how often in a period, and where it was a threshold: how near it came. */
final class Gate {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final String name;
    private final String why;
    private long count;
    private boolean isRefusal;
    private boolean isThreshold;
    private long value;
    private long threshold;
    private long shortBy = Long.MAX_VALUE;
    private long timeNs;

    /** @param why in a sentence; of a threshold it is made of its numbers */
    Gate(String name, String why) {
        this.name = name;
        this.why = why;
    }

    /** It wanted something, and this was the answer. */
    void refuse() {
        isRefusal = true;
    }

    boolean isRefusal() {
        return isRefusal;
    }

    void count() {
        count++;
    }

    /** It was compared, and not reached. */
    void missed(long newValue, long newThreshold, long nowNs) {
        final long newShort = newThreshold >= 0 ? newThreshold - newValue : newValue - newThreshold;
        isThreshold = true;
        if (newShort < shortBy) {
            shortBy = newShort;
            value = newValue;
            threshold = newThreshold;
            timeNs = nowNs;
        }
    }

    /** The same gate of the next period. */
    void join(Gate next) {
        count += next.count;
        if (next.isThreshold) {
            missed(next.value, next.threshold, next.timeNs);
        }
    }

    String name() {
        return name;
    }

    long times() {
        return count;
    }

    String why(Instrument instrument) {
        return isThreshold
                ? name + " missed its threshold of " + UnitWords.of(name, threshold, instrument) + ": it was "
                        + UnitWords.of(name, value, instrument) + " at best, " + UnitWords.of(name, shortBy, instrument)
                        + " short, at " + TIME.format(Instant.ofEpochSecond(0, timeNs))
                : why;
    }
}
