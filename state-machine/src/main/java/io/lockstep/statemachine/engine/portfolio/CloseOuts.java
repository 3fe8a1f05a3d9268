package io.lockstep.statemachine.engine.portfolio;

/** Carries an operator's exit or close through to its end. */
final class CloseOuts {
    private CloseOuts() {}

    /** Whether an operator's close is pending that no halt, rejection or change of the strategy's state may end. */
    static boolean isLasting(PortfolioLeg leg) {
        return leg.target().isManual() && leg.shard().owners().areSeparate();
    }

    static boolean isClosingOut(StrategyPortfolio portfolio) {
        for (PortfolioLeg leg : portfolio.legs()) {
            if (leg.target().isClosingOut() || leg.shard().owners().isLeftAsHedge(leg.strategyId())) {
                return true;
            }
        }
        return false;
    }
}
