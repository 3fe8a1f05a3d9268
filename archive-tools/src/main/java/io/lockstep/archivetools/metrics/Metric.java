package io.lockstep.archivetools.metrics;

import java.util.function.ToDoubleFunction;

/** The figures by which results can be compared. Money is in the reporting asset; a part is a fraction, so 0.5 is 50 %. */
public enum Metric {
    PROFIT("profit", true, result -> result.equity().profitUnits() / 1e8),
    PROFIT_PART("profitPart", true, result -> result.equity().profitPart()),
    CAGR("cagr", true, result -> result.equity().cagr()),
    SHARPE("sharpe", true, result -> ofReturns(result, Returns::sharpe)),
    SORTINO("sortino", true, result -> ofReturns(result, Returns::sortino)),
    CALMAR("calmar", true, result -> result.equity().calmar()),
    DRAWDOWN("drawdown", false, result -> result.equity().largestDrawdown().units() / 1e8),
    DRAWDOWN_PART(
            "drawdownPart", false, result -> result.equity().deepestDrawdown().part()),
    PROFIT_FACTOR("profitFactor", true, result -> result.trades().total().profitFactor()),
    EXPECTANCY("expectancy", true, result -> result.trades().total().expectancy()),
    WIN_RATE("winRate", true, result -> result.trades().total().winRate()),
    TRADES("trades", true, result -> (double) result.trades().count());

    private final String key;
    private final boolean isHigherBetter;

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final ToDoubleFunction<Performance> value;

    Metric(String key, boolean isHigherBetter, ToDoubleFunction<Performance> value) {
        this.key = key;
        this.isHigherBetter = isHigherBetter;
        this.value = value;
    }

    private static double ofReturns(Performance result, ToDoubleFunction<Returns> ratio) {
        return result.equity().isLongEnough()
                ? ratio.applyAsDouble(result.equity().returns())
                : Double.NaN;
    }

    /** The name of its field in the JSON result. */
    public String key() {
        return key;
    }

    public boolean isHigherBetter() {
        return isHigherBetter;
    }

    /** NaN where it is undefined; infinite for a ratio without any loss or drawdown. */
    public double of(Performance result) {
        return value.applyAsDouble(result);
    }
}
