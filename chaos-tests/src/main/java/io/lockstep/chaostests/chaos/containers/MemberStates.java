package io.lockstep.chaostests.chaos.containers;

import io.aeron.cluster.ElectionState;
import io.lockstep.process.status.MemberStatus;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The members' states in one line, for the message of a failed run: its logs may not be kept. */
final class MemberStates {
    private MemberStates() {}

    /** @param statuses of the members that respond, by id */
    static String of(int members, Map<Integer, MemberStatus> statuses) {
        return IntStream.range(0, members)
                .mapToObj(id -> "node-" + id + " " + state(statuses.get(id)))
                .collect(Collectors.joining(", "));
    }

    private static String state(@Nullable MemberStatus status) {
        if (status == null) {
            return "does not answer";
        }
        final long election = status.electionState();
        final String doing = Arrays.stream(ElectionState.values())
                .filter(state -> state.code() == election && state != ElectionState.CLOSED)
                .map(ElectionState::name)
                .findFirst()
                .orElse(status.role().name());
        return doing + " in term " + status.leadershipTerm() + " at " + status.position();
    }
}
