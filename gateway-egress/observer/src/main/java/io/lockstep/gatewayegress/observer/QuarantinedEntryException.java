package io.lockstep.gatewayegress.observer;

/** A reader has applied an entry that stopped the members, and that was quarantined afterwards. A new reader gets past it. */
public final class QuarantinedEntryException extends RuntimeException {
    QuarantinedEntryException(long position) {
        super("the entry at position " + position
                + " was quarantined after this reader had applied it, so the log must be read again");
    }
}
