package io.lockstep.connect.orders;

/** A record that belongs in the dead-letter topic. */
final class InvalidIntentException extends Exception {
    /** The header {@code error} of a dead letter. */
    enum Kind {
        MALFORMED,
        DUPLICATE
    }

    private final Kind kind;

    InvalidIntentException(Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    static InvalidIntentException malformed(String message) {
        return new InvalidIntentException(Kind.MALFORMED, message);
    }

    Kind kind() {
        return kind;
    }
}
