package io.lockstep.chaostests.chaos.faults;

import io.lockstep.archivetools.verify.Verification;
import io.lockstep.chaostests.chaos.containers.ContainerCell;
import io.lockstep.chaostests.chaos.containers.ContainerProcess;
import io.lockstep.process.log.StatusPages;
import io.lockstep.process.status.MemberStatus;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Acts as a supervisor and an operator who knows nothing of the fault: it restarts a member that exits, and runs the command that the
 * member prints. The files are read only to judge the result, so damage that the member ignores fails the run.
 */
record MemberRecovery(ContainerCell cell, ContainerProcess member) {
    private static final Pattern COMMAND = Pattern.compile("lockstep replace --id ([0-9]+)( --fetch)?");

    /** The arguments of {@code lockstep replace}. */
    record Remedy(int memberId, List<String> options) {}

    static Optional<Remedy> remedyIn(String output) {
        return COMMAND.matcher(output)
                .results()
                .reduce((_, last) -> last)
                .map(found -> new Remedy(
                        Integer.parseInt(found.group(1)), found.group(2) == null ? List.of() : List.of("--fetch")));
    }

    void run() throws IOException {
        member.start();
        cell.await(member.name() + " to repair its files, or to print a command that does", this::step);
    }

    private boolean step() throws IOException {
        if (!member.isAlive()) {
            final Optional<Remedy> remedy = remedyIn(member.outputSinceStart());
            if (remedy.isPresent()) {
                cell.replace(remedy.get().memberId(), remedy.get().options());
            }
            member.start();
            return false;
        }
        final int id = cell.members().indexOf(member);
        final MemberStatus status = StatusPages.ask(cell.cell().address()).get(id);
        return status != null
                && List.of(MemberStatus.Role.LEADER, MemberStatus.Role.FOLLOWER).contains(status.role())
                && (status.damage() == null || status.damage().isEmpty())
                && Verification.of(cell.cell().directory()).findings().stream()
                        .noneMatch(finding -> finding.memberId() == id);
    }
}
