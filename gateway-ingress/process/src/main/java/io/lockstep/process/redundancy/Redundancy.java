package io.lockstep.process.redundancy;

import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.status.StatusClient;
import java.util.List;
import java.util.stream.Stream;

/**
 * Whether a cell survives the loss of any one machine. Each host of the deployment file counts as a machine.
 *
 * @param text the state in words
 */
public record Redundancy(State state, String text, List<Problem> problems) {
    public enum State {
        REDUNDANT,
        /** Trading survives, but there are problems. */
        DEGRADED,
        AT_RISK,
        SINGLE_MACHINE
    }

    public enum Cause {
        /** A process or a machine has failed, or could not take over. */
        FAULT,
        /** The deployment file lists too few copies, or places them together. */
        LAYOUT,
        NO_NOTIFIER
    }

    /**
     * @param subject identifies the problem while it lasts
     * @param endangersTrading whether one more failure can stop trading, or a part of it
     */
    public record Problem(String subject, Cause cause, boolean endangersTrading, String text, String remedy) {
        static final String MACHINE = "machine ";

        /** Whether this is a fault on a machine that was the subject of an earlier problem, which has therefore not ended. */
        public boolean continues(String earlierSubject) {
            return cause == Cause.FAULT
                    && earlierSubject.startsWith(MACHINE)
                    && text.contains(" on " + earlierSubject.substring(MACHINE.length()) + " ");
        }
    }

    /** @param reports of a deployment's processes */
    public static Redundancy of(List<ProcessReport> reports, StatusClient http) {
        return new Assessment(reports, process -> Differences.storedSettings(process, http)).result();
    }

    /** Unreachable processes cost one timeout together. */
    public static Redundancy query(Deployment deployment, StatusClient http) {
        return of(
                StatusClient.concurrently(
                        deployment.processes().stream()
                                .filter(process ->
                                        Service.of(process).isPresent() || process.kind() == ProcessKind.VENUE)
                                .toList(),
                        process -> ProcessReport.query(process, http)),
                http);
    }

    public List<String> lines() {
        return Stream.concat(Stream.of(text), problems.stream().map(each -> each.text + ". " + each.remedy))
                .toList();
    }
}
