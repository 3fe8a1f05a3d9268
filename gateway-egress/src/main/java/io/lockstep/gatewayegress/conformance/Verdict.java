package io.lockstep.gatewayegress.conformance;

/** The outcome of testing an assumption. */
public enum Verdict {
    HELD,
    VIOLATED,
    NOT_TESTED
}
