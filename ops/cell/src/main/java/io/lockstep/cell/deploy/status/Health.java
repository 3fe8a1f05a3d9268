package io.lockstep.cell.deploy.status;

import java.util.List;

/** A process's readiness, with the warnings that it reports. */
public record Health(State state, List<String> warnings) {
    /** UNKNOWN is an edge that listens only on another machine's loopback address. */
    public enum State {
        READY,
        NOT_READY,
        DOWN,
        UNKNOWN;

        public boolean isFaulty() {
            return this == NOT_READY || this == DOWN;
        }
    }
}
