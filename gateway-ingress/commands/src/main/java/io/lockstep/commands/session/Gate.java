package io.lockstep.commands.session;

/** Decides whether an input may be sent, so that one that an earlier process has sent is not executed again. */
@FunctionalInterface
public interface Gate {
    /** What to do with the input. */
    enum Decision {
        SEND,
        /** The caller has not read enough of the log to decide; it is polled again. */
        WAIT,
        /** The log already contains the input. */
        SKIP
    }

    /** @param lastSequence of this source in the log: the caller must have read that far to rule out an earlier execution */
    Decision check(long lastSequence);
}
