package io.lockstep.gatewayegress.conformance;

/** Ends the test of an assumption without confirming it. */
final class CheckEnded extends Exception {
    private static final long serialVersionUID = 1;

    enum Cause {
        VIOLATED,
        NOT_APPLICABLE,
        FAILED
    }

    final Cause reason;

    CheckEnded(Cause reason, String detail) {
        super(detail);
        this.reason = reason;
    }

    static CheckEnded failed(String detail) {
        return new CheckEnded(Cause.FAILED, detail);
    }

    static void violatedUnless(boolean holds, String observation) throws CheckEnded {
        if (!holds) {
            throw new CheckEnded(Cause.VIOLATED, observation);
        }
    }

    static void skipUnless(boolean applies, String why) throws CheckEnded {
        if (!applies) {
            throw new CheckEnded(Cause.NOT_APPLICABLE, why);
        }
    }
}
