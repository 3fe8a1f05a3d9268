package io.lockstep.statemachine.engine.risk;

/** What may be done within a scope; from the widest to the narrowest. */
public enum TradingState {
    ACTIVE,
    /** Only what makes a position smaller, and never through zero. */
    REDUCING,
    /** No new risk: entries are cancelled. See {@link RiskScope#suspendsExits} for exits. */
    HALTED;

    /** Whether it permits less than another. */
    public boolean isNarrowerThan(TradingState other) {
        return compareTo(other) > 0;
    }
}
