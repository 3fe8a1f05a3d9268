package io.lockstep.clusternode.peers;

import java.io.IOException;

/** A member must not start, because its data directory is empty although its cell exists. */
public final class EmptyMemberException extends IOException {
    private static final long serialVersionUID = 1;

    EmptyMemberException(String message) {
        super(message);
    }
}
