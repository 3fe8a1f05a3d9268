package io.lockstep.gatewayingress.command;

import io.lockstep.statemachine.engine.RejectReason;
import java.io.IOException;

/** A command that the engine rejected, or that is pending four-eyes approval. */
final class RejectedCommandException extends IOException {
    private static final long serialVersionUID = 1;

    private final RejectReason reason;
    private final String subject;

    RejectedCommandException(RejectReason reason, String subject, String message) {
        super(message);
        this.reason = reason;
        this.subject = subject;
    }

    String subject() {
        return subject;
    }

    RejectReason reason() {
        return reason;
    }
}
