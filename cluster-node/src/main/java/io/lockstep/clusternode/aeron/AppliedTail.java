package io.lockstep.clusternode.aeron;

import io.aeron.cluster.client.ClusterEvent;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.concurrent.AgentTerminationException;

/**
 * Stops a member whose log is truncated below what its engine has applied. The winner of an election applies the tail of its log, and
 * its term's first entry, before a majority has recorded their term. If it is cut off just then, the next leader can lack them.
 */
public final class AppliedTail {
    private static final Pattern TRUNCATION =
            Pattern.compile("Truncating Cluster Log .* this.commitPosition=(\\d+) .* newPosition=(\\d+)");

    private AppliedTail() {}

    /** The log's new end, if this is Aeron's warning that an election has truncated it. */
    public static OptionalLong truncation(Throwable error) {
        final Matcher positions = TRUNCATION.matcher(String.valueOf(error.getMessage()));
        return positions.find() ? OptionalLong.of(Long.parseLong(positions.group(2))) : OptionalLong.empty();
    }

    /** Replaces Aeron's warning about such a truncation with an error that stops the member. Other errors stay as they are. */
    static Throwable explain(Throwable error) {
        final Matcher positions = TRUNCATION.matcher(String.valueOf(error.getMessage()));
        if (error instanceof ClusterEvent
                && positions.find()
                && Long.parseLong(positions.group(2)) < Long.parseLong(positions.group(1))) {
            return new AgentTerminationException("the new leader's log differs from position " + positions.group(2)
                    + ", but this member has applied its own up to " + positions.group(1)
                    + ". It stops, and rebuilds its state at the next start");
        }
        return error;
    }
}
