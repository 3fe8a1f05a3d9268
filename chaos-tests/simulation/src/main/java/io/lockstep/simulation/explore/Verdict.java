package io.lockstep.simulation.explore;

/** Ends a sequence early: a rule was violated, or an exemption makes the rest impossible to judge. */
final class Verdict extends RuntimeException {
    private static final long serialVersionUID = 1;

    final String finding;
    final boolean isExempt;

    private Verdict(String finding, boolean isExempt) {
        super(finding, null, false, false);
        this.finding = finding;
        this.isExempt = isExempt;
    }

    static Verdict violation(String finding) {
        return new Verdict(finding, false);
    }

    static Verdict exemption(String cause) {
        return new Verdict(cause, true);
    }

    static void require(boolean holds, String finding) {
        if (!holds) {
            throw violation(finding);
        }
    }
}
