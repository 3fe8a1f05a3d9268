package io.lockstep.marketfiles.order;

import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.MarketEvent.Kind;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;

/** As many events as are sorted at once. */
final class Chunk {
    static final int EVENTS_MAX = 1 << 14;

    private static final int EVENTS_AT_FIRST = 64;

    /** A book may have thousands of levels, each time anew. */
    private static final int LEVELS_MAX = 1 << 20;

    /** Trades at the same time by their numbers. All else stays in the order of the file. */
    private static final Comparator<MarketEvent> BY_TIME = Comparator.comparingLong(MarketEvent::timeNs)
            .thenComparingInt(MarketEvent::instrument)
            .thenComparingLong(event -> event.kind() == Kind.TRADE ? event.value(0) : 0);

    private MarketEvent[] events = new MarketEvent[EVENTS_AT_FIRST];
    private int count;
    private long levels;

    /** @return false if there was nothing more */
    boolean fill(EventSource source) throws IOException {
        if (levels > 0) {
            events = new MarketEvent[EVENTS_AT_FIRST]; // each keeps room for the most levels that it ever had
        }
        count = 0;
        levels = 0;
        while (!isFull() && source.next()) {
            if (count == events.length) {
                events = Arrays.copyOf(events, 2 * count);
            }
            if (events[count] == null) {
                events[count] = new MarketEvent();
            }
            source.tell(events[count]);
            levels += events[count].levels();
            count++;
        }
        return count > 0;
    }

    int count() {
        return count;
    }

    boolean isFull() {
        return count == EVENTS_MAX || levels >= LEVELS_MAX;
    }

    MarketEvent get(int i) {
        return events[i];
    }

    /** Whether no event is earlier than another before it by more than this. */
    boolean isOrdered(long jitterNs) {
        long latestNs = Long.MIN_VALUE + jitterNs;
        for (int i = 0; i < count; i++) {
            if (events[i].timeNs() < latestNs - jitterNs) {
                return false;
            }
            latestNs = Math.max(latestNs, events[i].timeNs());
        }
        return true;
    }

    /** Whether time goes back more often than forward. */
    boolean isNewestFirst() {
        int balance = 0;
        for (int i = 1; i < count; i++) {
            balance += Long.compare(events[i].timeNs(), events[i - 1].timeNs());
        }
        return balance < 0;
    }

    void sort(boolean isNewestFirst) {
        if (isNewestFirst) {
            Collections.reverse(Arrays.asList(events).subList(0, count)); // also what happened at the same time
        }
        Arrays.sort(events, 0, count, BY_TIME);
    }
}
