package io.lockstep.statemachine.engine.portfolio;

/** The host of a portfolio strategy's code. It is called only while the strategy is active, and an exception faults the strategy. */
public interface PortfolioListener {
    /** Bars are about to close. */
    void beforeBars();

    /** @param closedPeriods one bit for each of {@link StrategyPortfolio#periods} whose bars have closed */
    void onBars(int closedPeriods);

    /** When {@link #onSchedule} is due; {@link Long#MAX_VALUE} is never. */
    long nextScheduleNs();

    /** Must move {@link #nextScheduleNs} into the future. */
    void onSchedule();

    /** The next version lacks this leg, and is about to inherit the rest of the state. */
    default void onRemoved(PortfolioLeg leg) {}
}
