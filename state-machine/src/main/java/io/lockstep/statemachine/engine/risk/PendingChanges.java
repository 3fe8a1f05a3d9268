package io.lockstep.statemachine.engine.risk;

import io.lockstep.statemachine.engine.Slots;
import org.jspecify.annotations.Nullable;

/** The changes that wait for approval. */
public final class PendingChanges {
    private Slots<PendingChange> pending = new Slots<>();
    private long nextChangeId = 1;

    PendingChange add(String person, PendingChange.Wanted wanted) {
        final PendingChange change = new PendingChange(nextChangeId++, person, wanted);
        pending.add(change);
        return change;
    }

    @Nullable
    PendingChange find(long changeId) {
        for (int i = 0; i < pending.end(); i++) {
            if (pending.get(i).changeId() == changeId) {
                return pending.get(i);
            }
        }
        return null;
    }

    /** Those that wait, the oldest first. */
    public Slots<PendingChange> pending() {
        return pending;
    }

    /** Of the change that was proposed last; 0 where none was. */
    public long lastChangeId() {
        return nextChangeId - 1;
    }

    public long nextChangeId() {
        return nextChangeId;
    }

    public void restoreNextChangeId(long changeId) {
        nextChangeId = changeId;
    }

    void remove(long changeId) {
        final Slots<PendingChange> old = pending;
        pending = new Slots<>();
        for (int i = 0; i < old.end(); i++) {
            if (old.get(i).changeId() != changeId) {
                pending.add(old.get(i));
            }
        }
    }
}
