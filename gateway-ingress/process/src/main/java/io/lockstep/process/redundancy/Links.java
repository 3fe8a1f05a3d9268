package io.lockstep.process.redundancy;

import io.lockstep.process.redundancy.Redundancy.Cause;
import io.lockstep.process.redundancy.Redundancy.Problem;
import java.util.ArrayList;
import java.util.List;

/** The links between members, as the members report them. The result does not depend on the links of the machine that asks. */
final class Links {
    /** A lost packet or two is no fault. */
    private static final int MAX_MISSED_CHECKS = 2;

    private static final int UNKNOWN = -1;

    private final List<ProcessReport> members;

    /** @param members in the order of their IDs */
    Links(List<ProcessReport> members) {
        this.members = members;
    }

    private int missedChecks(ProcessReport from, ProcessReport to) {
        final List<Integer> missed = from.takeover().missedPeerChecks();
        final int id = members.indexOf(to);
        return id >= 0 && id < missed.size() ? missed.get(id) : UNKNOWN;
    }

    private boolean runs(ProcessReport member) {
        return member.responds() || members.stream().anyMatch(peer -> missedChecks(peer, member) == 0);
    }

    /** False if either is down, which is a fault of its own. */
    boolean isBroken(ProcessReport one, ProcessReport other) {
        return Math.max(missedChecks(one, other), missedChecks(other, one)) > MAX_MISSED_CHECKS
                && runs(one)
                && runs(other);
    }

    /** Whether a broken link explains why the member on this host does not respond here. */
    boolean hides(String host) {
        return members.stream()
                .filter(member -> member.process().host().equals(host) && !member.responds())
                .anyMatch(member -> members.stream().anyMatch(peer -> isBroken(member, peer)));
    }

    List<Problem> problems(boolean endangersTrading) {
        final List<Problem> problems = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            final ProcessReport one = members.get(i);
            members.stream()
                    .skip(i + 1L)
                    .filter(other -> isBroken(one, other))
                    .forEach(
                            other -> problems.add(
                                    new Problem(
                                            "the link between " + one.process().name() + " and "
                                                    + other.process().name(),
                                            Cause.FAULT,
                                            endangersTrading,
                                            one.label() + " and " + other.label() + " cannot reach each other",
                                            "Both run. Check the route or tunnel between these machines, and allow all UDP between them in both firewalls.")));
        }
        return problems;
    }
}
