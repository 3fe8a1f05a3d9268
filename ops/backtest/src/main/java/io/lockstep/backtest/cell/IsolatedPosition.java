package io.lockstep.backtest.cell;

import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.Position;
import io.lockstep.venue.exchange.margin.Liquidation;
import io.lockstep.venue.exchange.margin.MarginBracket;

/** A position whose margin is its entry value divided by its leverage. Fees and funding are paid from the wallet. */
record IsolatedPosition(PaperAccount account, Position position, double leverage) {
    private static final double UNITS = 1e8;

    /** 1 if it is long, -1 if it is short, 0 if it is flat. */
    int side() {
        return Long.signum(position.lots());
    }

    /** The last price at which the margin covers the maintenance margin; 0 or less if it does so at any price. */
    long lastSafeTicks(long priceTicks) {
        final MarginBracket bracket = MarginBracket.ALL.stream()
                .filter(each -> Math.abs(position.costUnits()) < each.capUsdt() * UNITS)
                .findFirst()
                .orElse(MarginBracket.ALL.getLast());
        return ticksWorth(
                (bankruptcyUnits() - side() * UNITS * bracket.deductedUsdt())
                        / (1 - side() * (bracket.ratePpm() / 1e6)),
                priceTicks);
    }

    private double bankruptcyUnits() {
        return Math.abs(position.costUnits()) * (1 - side() / leverage);
    }

    /** Rounded toward the entry price. */
    private long ticksWorth(double units, long priceTicks) {
        final double ticks =
                units * priceTicks / position.listing().notionalUnits(priceTicks, Math.abs(position.lots()));
        return (long) (side() > 0 ? Math.ceil(ticks) : Math.floor(ticks));
    }

    /** After a gap, the loss is still limited to the margin. */
    void liquidateIfDue(long markTicks, Liquidation liquidation) {
        if (side() != 0 && side() * (markTicks - lastSafeTicks(markTicks)) < 0) {
            final long bankruptcyTicks = Math.max(1, ticksWorth(bankruptcyUnits(), markTicks));
            liquidation.closeIsolated(
                    account,
                    position,
                    side() * (markTicks - bankruptcyTicks) < 0 ? bankruptcyTicks : markTicks,
                    bankruptcyTicks);
        }
    }
}
