package io.lockstep.edge.store;

/** A {@link HistoryStore} cannot be read or written. It stays unusable, and must be rebuilt from the log. */
public final class StoreException extends RuntimeException {
    StoreException(RuntimeException cause) {
        super(cause.toString(), cause);
    }
}
