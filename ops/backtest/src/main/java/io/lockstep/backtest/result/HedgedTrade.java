package io.lockstep.backtest.result;

import io.lockstep.statemachine.headline.HedgeFigures;
import java.math.BigDecimal;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Both legs of a hedged position, from the first fill until both are flat. Unknown ratios are NaN.
 *
 * @param entry the figures after the first fill
 * @param exitNs 0 while it is open; {@code exitBasis} is then the last one
 * @param coins the first leg's largest position, with its sign
 * @param firstFundingRate the mean rate while it was open, for eight hours
 * @param liquidationDistance the smallest of either leg
 */
public record HedgedTrade(
        HedgeFigures entry,
        long entryNs,
        long exitNs,
        BigDecimal coins,
        Totals totals,
        @Nullable BigDecimal exitBasis,
        double firstFundingRate,
        double secondFundingRate,
        double liquidationDistance,
        GuardOutcome guard) {
    /** Amounts are in 10^-8 of the reporting asset. The profit includes fees, funding and unrealised PnL. */
    public record Totals(
            long profitUnits,
            long feesUnits,
            long fundingUnits,
            long slippageUnits,
            long hedgedValueUnits,
            long unhedgedNs) {
        static final Totals ZERO = new Totals(0, 0, 0, 0, 0, 0);

        Totals plus(Totals other, LongUnaryOperator amount) {
            return new Totals(
                    profitUnits + amount.applyAsLong(other.profitUnits),
                    feesUnits + amount.applyAsLong(other.feesUnits),
                    fundingUnits + amount.applyAsLong(other.fundingUnits),
                    slippageUnits + amount.applyAsLong(other.slippageUnits),
                    hedgedValueUnits + amount.applyAsLong(other.hedgedValueUnits),
                    unhedgedNs + other.unhedgedNs);
        }

        Totals minus(Totals other) {
            return new Totals(
                    profitUnits - other.profitUnits,
                    feesUnits - other.feesUnits,
                    fundingUnits - other.fundingUnits,
                    slippageUnits - other.slippageUnits,
                    hedgedValueUnits - other.hedgedValueUnits,
                    unhedgedNs - other.unhedgedNs);
        }
    }

    public boolean isOpen() {
        return exitNs == 0;
    }
}
