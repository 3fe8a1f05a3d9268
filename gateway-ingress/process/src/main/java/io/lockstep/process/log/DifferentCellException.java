package io.lockstep.process.log;

/** The configured members belong to another cell than the one that this process served before. */
public final class DifferentCellException extends RuntimeException {
    DifferentCellException(String message) {
        super(message, null, false, false);
    }
}
