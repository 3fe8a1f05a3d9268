package io.lockstep.edge.people;

/** A rejected password or second factor. */
public final class SignInException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Why the attempt was rejected. */
    public enum Reason {
        WRONG_PASSWORD,
        CODE_REQUIRED,
        WRONG_CODE,
        LOCKED
    }

    private final Reason reason;
    private final long secondsToWait;

    SignInException(Reason reason) {
        this(reason, 0);
    }

    private SignInException(Reason reason, long secondsToWait) {
        super(reason.name(), null, false, false);
        this.reason = reason;
        this.secondsToWait = secondsToWait;
    }

    static SignInException locked(long seconds) {
        return new SignInException(Reason.LOCKED, seconds);
    }

    public Reason reason() {
        return reason;
    }

    public long secondsToWait() {
        return secondsToWait;
    }
}
