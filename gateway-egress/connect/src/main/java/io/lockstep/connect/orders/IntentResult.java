package io.lockstep.connect.orders;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.lockstep.commands.CancelOrder;
import io.lockstep.commands.InvalidCommandException;
import io.lockstep.events.InputResult;
import io.lockstep.statemachine.engine.RejectReason;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The one result of an intent.
 *
 * @param orderId the order that was opened or cancelled; the first order of a bracket or other list
 * @param reason why it was rejected, as a code
 * @param message why it was rejected or expired, in English
 * @param position with {@code index}, the command's place in the log; null if it did not reach the log
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "event")
public record IntentResult(
        String intentId,
        Status status,
        @Nullable Long orderId,
        @Nullable String reason,
        @Nullable String message,
        String cell,
        @Nullable Long position,
        @Nullable Integer index,
        Instant time) {
    /** Only an accepted intent has any effect. */
    public enum Status {
        ACCEPTED,
        REJECTED,
        EXPIRED
    }

    static IntentResult of(Intent intent, InputResult logged) {
        final RejectReason reason = logged.reason();
        final long orderId = intent.command() instanceof CancelOrder cancel ? cancel.order() : logged.firstOrderId();
        return new IntentResult(
                intent.id(),
                reason == null ? Status.ACCEPTED : Status.REJECTED,
                orderId == 0 ? null : orderId,
                reason == null ? null : reason.name(),
                reason == null ? null : reason.meaning(),
                logged.header().cell(),
                logged.position(),
                logged.header().index(),
                logged.time());
    }

    static IntentResult rejected(Intent intent, InvalidCommandException error, String cell, Instant now) {
        final String reason = error.reason() == RejectReason.NONE
                ? error.kind().name()
                : error.reason().name();
        return new IntentResult(intent.id(), Status.REJECTED, null, reason, error.explanation(), cell, null, null, now);
    }

    static IntentResult expired(Intent intent, String cell, Instant now) {
        final String message = "the intent expired at " + intent.expiresAt() + ", before it could be executed";
        return new IntentResult(intent.id(), Status.EXPIRED, null, null, message, cell, null, null, now);
    }
}
