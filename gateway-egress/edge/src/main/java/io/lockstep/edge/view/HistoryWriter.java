package io.lockstep.edge.view;

import io.lockstep.edge.store.HistoryStore.Checkpoint;
import java.time.Duration;

/** Saves a history after an interval, or earlier if many events are unsaved. */
final class HistoryWriter {
    /** The clock and the channels are checked once in so much log time. */
    private static final long CHECK_NS = Duration.ofSeconds(1).toNanos();

    private final StoredHistory stored;
    private final long intervalNs;
    private final long maxUnsaved;
    private long savedNs = System.nanoTime();
    private long checkedNs;

    HistoryWriter(StoredHistory stored, Duration interval, long maxUnsaved) {
        this.stored = stored;
        this.maxUnsaved = maxUnsaved;
        intervalNs = interval.toNanos();
    }

    void onEntryEnd(long timeNs) {
        if (timeNs - checkedNs >= CHECK_NS) {
            checkedNs = timeNs;
            if (System.nanoTime() - savedNs >= intervalNs || stored.unsavedEvents() >= maxUnsaved) {
                save(timeNs);
            }
        }
    }

    Checkpoint save(long timeNs) {
        final Checkpoint checkpoint = stored.save(timeNs);
        savedNs = System.nanoTime();
        return checkpoint;
    }

    void detach() {
        stored.detach();
    }
}
