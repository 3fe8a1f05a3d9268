package io.lockstep.archivetools.verify;

import io.lockstep.archivetools.verify.Verification.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares what the members reported live with what their logs replay to. One member that is alone with its hash was odd. Where
 * nobody's report agrees from some position on, it is the replay that is odd: this build decides otherwise than the one that ran.
 */
final class LiveHashCheck {
    static final String OTHER_BUILD =
            "keep all data directories unchanged. This build probably decides differently from the one that wrote the"
                    + " log: start the cell with the previous build (ops/runbooks/damaged-log.md)";
    static final String ODD_MEMBER =
            "keep all data directories: this member's live state differed from its log. Its memory may be faulty; the"
                    + " other members can continue without it (ops/runbooks/damaged-log.md)";

    private record Contradiction(MemberReplay.LiveReport live, int logOf, long replayed) {
        Contradiction earlier(Contradiction other) {
            return other.live.position() < live.position() ? other : this;
        }
    }

    private final TreeMap<Integer, Contradiction> firstOfMember = new TreeMap<>();
    private final Set<Integer> reporters = new TreeSet<>();
    private long lastAgreed = -1;
    private int compared;

    /** @param members whose logs are not odd among each other */
    LiveHashCheck(Collection<MemberReplay> members) {
        for (MemberReplay member : members) {
            for (Checkpoints.Checkpoint checkpoint : member.checkpoints().values()) {
                checkpoint.reports().forEach(report -> compare(report, member.memberId(), checkpoint.hash()));
            }
        }
    }

    private void compare(MemberReplay.LiveReport report, int logOf, long replayed) {
        compared++;
        reporters.add(report.memberId());
        if (replayed == report.hash()) {
            lastAgreed = Math.max(lastAgreed, report.position());
        } else {
            firstOfMember.merge(report.memberId(), new Contradiction(report, logOf, replayed), Contradiction::earlier);
        }
    }

    int compared() {
        return compared;
    }

    /** The first contradiction of each member: the hash is a chain, so all that follow are contradicted as well. */
    List<Finding> findings() {
        final String whatToDo = isOtherBuild() ? OTHER_BUILD : ODD_MEMBER;
        final List<Finding> findings = new ArrayList<>();
        firstOfMember.forEach((member, first) -> findings.add(new Finding(
                member,
                first.live.position(),
                String.format(
                        "reported the hash %016x live, but the log of member %d replays to %016x",
                        first.live.hash(), first.logOf, first.replayed),
                whatToDo)));
        return findings;
    }

    private boolean isOtherBuild() {
        final long from = firstOfMember.values().stream()
                .mapToLong(first -> first.live.position())
                .min()
                .orElse(Long.MAX_VALUE);
        return lastAgreed < from && firstOfMember.size() == reporters.size();
    }
}
