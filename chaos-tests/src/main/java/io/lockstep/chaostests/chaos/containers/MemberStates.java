package io.lockstep.chaostests.chaos.containers;

import io.aeron.cluster.ElectionState;
import io.lockstep.process.log.StatusPages;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The members' states in one line, for the message of a failed run: its logs may not be kept. */
final class MemberStates {
    private MemberStates() {}

    /** @param pages the status pages of those that answer, by id */
    static String of(int members, Map<Integer, String> pages) {
        return IntStream.range(0, members)
                .mapToObj(id -> "node-" + id + " " + state(pages.getOrDefault(id, "")))
                .collect(Collectors.joining(", "));
    }

    private static String state(String page) {
        if (page.isEmpty()) {
            return "does not answer";
        }
        final long election = StatusPages.number(page, "electionState").orElse(-1);
        final String doing = Arrays.stream(ElectionState.values())
                .filter(state -> state.code() == election && state != ElectionState.CLOSED)
                .map(ElectionState::name)
                .findFirst()
                .orElse(StatusPages.word(page, "role"));
        return doing + " in term " + StatusPages.number(page, "leadershipTerm").orElse(-1) + " at "
                + StatusPages.number(page, "position").orElse(-1);
    }
}
