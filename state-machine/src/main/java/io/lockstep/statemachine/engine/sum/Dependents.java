package io.lockstep.statemachine.engine.sum;

import io.lockstep.statemachine.engine.Slots;

/** The cached terms that were calculated from a book or a shard. */
public final class Dependents {
    private final Slots<IncrementalSum.Part> parts = new Slots<>();
    private boolean isRead;

    /** To be called on every change. Only the first change after a read visits the terms. */
    public void invalidate() {
        if (isRead) {
            isRead = false;
            for (int i = 0; i < parts.end(); i++) {
                parts.get(i).invalidate();
            }
        }
    }

    void add(IncrementalSum.Part part) {
        parts.add(part);
    }

    void markRead() {
        isRead = true;
    }
}
