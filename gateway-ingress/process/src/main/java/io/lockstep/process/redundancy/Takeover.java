package io.lockstep.process.redundancy;

import java.util.List;
import java.util.Objects;

/**
 * {@code /takeover}: what would keep a process from taking over, although it is ready. Only the process itself can detect this.
 *
 * @param missedPeerChecks of a member: for each member ID, the number of consecutive checks over UDP without a response
 */
public record Takeover(List<Fault> faults, List<Integer> missedPeerChecks) {
    public static final String ROUTE = "/takeover";

    /** Also stands for a process that lacks the route. */
    public static final Takeover NO_FAULTS = new Takeover(List.of(), List.of());

    /** @param text follows the process's name and address in a sentence */
    public record Fault(String text, String remedy) {}

    public Takeover {
        faults = Objects.requireNonNullElse(faults, List.of());
        missedPeerChecks = Objects.requireNonNullElse(missedPeerChecks, List.of());
    }
}
