package io.lockstep.gatewayegress.conformance;

import java.util.List;

/**
 * The result of a conformance run.
 *
 * @param isComplete false if a failure or an interrupt prevented a test that applies to the account
 * @param leftovers what the run created and could not remove
 */
public record Findings(List<Finding> assumptions, boolean isComplete, List<String> leftovers) {
    /** @param detail what was observed, or why it was not tested; empty if it held */
    public record Finding(Assumption assumption, Verdict verdict, String detail) {}

    public List<Assumption> with(Verdict verdict) {
        return assumptions.stream()
                .filter(each -> each.verdict == verdict)
                .map(Finding::assumption)
                .toList();
    }
}
