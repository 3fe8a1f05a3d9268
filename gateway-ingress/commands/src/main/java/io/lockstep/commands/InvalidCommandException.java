package io.lockstep.commands;

import io.lockstep.statemachine.engine.RejectReason;
import org.jspecify.annotations.Nullable;

/** A command that was not sent. The message names the value and the rule that it breaks. */
public final class InvalidCommandException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** What is wrong. */
    public enum Kind {
        MALFORMED_JSON,
        UNKNOWN_FIELD,
        MISSING_FIELD,
        INVALID_VALUE,
        NOT_FOUND,
        /** The engine would reject it, for {@link InvalidCommandException#reason}. */
        REJECTED
    }

    private final Kind kind;
    private final @Nullable String field;
    private final String remedy;
    private final RejectReason reason;

    /** @param remedy a full sentence; empty if the interface's default for the kind fits */
    public InvalidCommandException(Kind kind, @Nullable String field, String message, String remedy) {
        this(kind, field, message, remedy, RejectReason.NONE);
    }

    private InvalidCommandException(
            Kind kind, @Nullable String field, String message, String remedy, RejectReason reason) {
        super(message, null, false, false);
        this.kind = kind;
        this.field = field;
        this.remedy = remedy;
        this.reason = reason;
    }

    public static InvalidCommandException rejected(RejectReason reason, String message, String remedy) {
        return new InvalidCommandException(Kind.REJECTED, null, message, remedy, reason);
    }

    public Kind kind() {
        return kind;
    }

    /** The record component at fault, if it is a single one. */
    public @Nullable String field() {
        return field;
    }

    public String remedy() {
        return remedy;
    }

    /** {@code NONE} unless the kind is {@code REJECTED}. */
    public RejectReason reason() {
        return reason;
    }

    /** The message followed by the remedy. */
    public String explanation() {
        return getMessage() + (remedy.isEmpty() ? "" : ". " + remedy);
    }
}
