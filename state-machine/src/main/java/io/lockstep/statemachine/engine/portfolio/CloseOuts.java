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
            if (leg.target().isClosingOut()) {
                return true;
            }
        }
        return false;
    }

    /** A full close's remainder below the venue's minimum is closed as soon as it can be. */
    static void keepRemainderDue(PortfolioLeg leg) {
        final Target target = leg.target();
        if (target.isManual()
                && target.value() == 0
                && leg.lots() != 0
                && leg.side() == 0
                && leg.shard().owners().areSeparate()) {
            leg.trade().setRemainder(true);
        }
    }

    static void onExiting(PortfolioLeg leg) {
        if (!leg.target().isManual()) {
            leg.target().drop(); // one that waited behind a triggered exit would open a position
            // A recovered fill or an assignment can give the strategy a new position.
            if (leg.side() != 0
                    && !leg.target().isClosingOut()
                    && leg.shard().owners().areSeparate()) {
                leg.closeOut(Target.CloseOut.OPERATOR);
            }
        }
    }
}
