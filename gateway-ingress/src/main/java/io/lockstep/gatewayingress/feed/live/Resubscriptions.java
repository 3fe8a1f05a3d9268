package io.lockstep.gatewayingress.feed.live;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;

/**
 * Limits how often the books of one venue are subscribed again. OKX allows a connection 480 subscribe and unsubscribe requests an
 * hour, and a resubscription takes two; at most 200 an hour pass here. Books that stay invalid, as before a market opens, take
 * turns at their own share, so they cannot delay the repair of another book.
 */
public final class Resubscriptions {
    private final ConnectPace firstTries = new ConnectPace(40, TimeUnit.MINUTES.toNanos(30));
    private final ConnectPace retries = new ConnectPace(4, TimeUnit.MINUTES.toNanos(2));
    private final SequencedSet<Integer> waiting = new LinkedHashSet<>();

    /** Whether the book may be subscribed again now; if so, that is counted. If not, ask again or {@link #withdraw}. */
    public boolean allow(int instrumentId, boolean isFirstTry, long nowNs) {
        if (isFirstTry && !waiting.contains(instrumentId) && firstTries.ask(nowNs)) {
            return true;
        }
        waiting.add(instrumentId);
        return waiting.getFirst() == instrumentId && retries.ask(nowNs) && waiting.remove(instrumentId);
    }

    /** The book no longer needs a snapshot. */
    public void withdraw(int instrumentId) {
        waiting.remove(instrumentId);
    }
}
