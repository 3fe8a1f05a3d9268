package io.lockstep.connect.orders;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The intents that have a result, by writer id. An intent expires within the duplicate window, so once that has passed since its result,
 * a copy of it can no longer be executed and the id may be forgotten.
 */
final class RecentIntents {
    /** Bounds the memory that a backlog of expired intents takes. Intents that have not expired are always remembered. */
    private static final int MAX_EXPIRED = 200_000;

    private final SequencedMap<Long, Instant> resultTimes = new LinkedHashMap<>();

    boolean contains(long writerId) {
        return resultTimes.containsKey(writerId);
    }

    /** @param isExpired whether the intent was not executed because it had expired */
    void add(long writerId, Instant resultTime, boolean isExpired) {
        if (!isExpired || resultTimes.size() < MAX_EXPIRED) {
            resultTimes.putLast(writerId, resultTime);
        }
    }

    void forgetBefore(Instant time) {
        while (!resultTimes.isEmpty() && resultTimes.firstEntry().getValue().isBefore(time)) {
            resultTimes.pollFirstEntry();
        }
    }
}
