package io.lockstep.commands.session;

import io.lockstep.statemachine.engine.RejectReason;

/** What became of an input. */
public sealed interface SendResult {
    /**
     * The engine has executed or rejected it.
     *
     * @param reason {@code NONE} if it was executed
     * @param changeId of the change that is now pending approval; otherwise 0
     * @param firstOrderId of the orders that it opened; 0 if there are none, or if that response was lost
     */
    record Answered(RejectReason reason, long changeId, long firstOrderId) implements SendResult {}

    /** The gate found it in the log. */
    record Skipped() implements SendResult {}

    /** The deadline passed before it could be sent, so this call has certainly not executed it. */
    record NotSent() implements SendResult {}

    /** It was sent, and may or may not have been executed. Only the log can settle that. */
    record Unknown() implements SendResult {}
}
