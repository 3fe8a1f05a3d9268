package io.lockstep.python.calc;

import java.util.List;

/**
 * A worker's response to one request.
 *
 * @param results empty unless it is OK
 * @param problem for the user; empty if it is OK
 */
public record Outcome(Kind kind, List<Double> results, String problem) {
    /** The worker protocol sends the ordinals of the first four. */
    public enum Kind {
        OK,
        /** The function raised an exception, or does not exist. */
        FAILED,
        /** The result was not 1 to 16 finite numbers, or the worker broke the protocol. */
        INVALID,
        /** The function was interrupted, or its worker killed, at the time limit. */
        HUNG,
        /** The worker died. */
        CRASHED
    }

    static Outcome failure(Kind kind, String problem) {
        return new Outcome(kind, List.of(), problem);
    }
}
