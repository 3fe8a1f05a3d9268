package io.lockstep.simulation.explore;

/** The prices of an exploration, in ticks. Backstops are 1% beyond their stops. */
final class Prices {
    static final long BELOW_BACKSTOP = 900;
    static final long BELOW_STOP = 945;
    static final long STOP = 950;
    static final long ENTRY = 990;
    static final long START = 1_000;
    static final long TARGET = 1_040;
    static final long SHORT_STOP = 1_050;
    static final long ABOVE_SHORT_STOP = 1_055;

    private Prices() {}
}
