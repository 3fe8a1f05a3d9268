package io.lockstep.process;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** What is needed from outside does not answer, or is too busy to: to be tried again. */
public final class NotThereYetException extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean isRejection;

    /**
     * @param message what is missing, and what to do should it not come by itself
     * @param cause null where it answers
     */
    public NotThereYetException(String message, @Nullable Throwable cause) {
        this(message, cause, false);
    }

    private NotThereYetException(String message, @Nullable Throwable cause, boolean isRejection) {
        super(message, cause);
        this.isRejection = isRejection;
    }

    /** The server has responded with an error that can be a rate limit, so retries must back off. */
    public static NotThereYetException rejected(String message, @Nullable Throwable cause) {
        return new NotThereYetException(message, cause, true);
    }

    /** Whether a failure goes back to one of these. */
    public static boolean isCauseOf(@Nullable Throwable failure) {
        return failure != null && (failure instanceof NotThereYetException || isCauseOf(failure.getCause()));
    }

    /** Makes a failure with a transient cause retryable. The caller must have nothing open. */
    public static IOException ifTransient(IOException failure) {
        return isCauseOf(failure) ? new NotThereYetException(String.valueOf(failure.getMessage()), failure) : failure;
    }

    public boolean isRejection() {
        return isRejection;
    }
}
