package io.lockstep.archivetools.silence;

import io.lockstep.statemachine.engine.market.Instrument;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What held a strategy, how often in a period, and where it was a threshold: how near it came. */
final class Gate {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final String name;
    private final String why;
    private long count;
    private boolean isRefusal;
    private @Nullable Miss nearest;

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
    void missed(Miss miss) {
        nearest = miss.isNearerThan(nearest) ? miss : nearest;
    }

    /** The same gate of the next period. */
    void join(Gate next) {
        count += next.count;
        if (next.nearest != null) {
            missed(next.nearest);
        }
    }

    String name() {
        return name;
    }

    long times() {
        return count;
    }

    String why(Instrument instrument) {
        return nearest == null
                ? why
                : nearest.wording().apply(instrument) + ", at "
                        + TIME.format(Instant.ofEpochSecond(0, nearest.timeNs()));
    }
}
