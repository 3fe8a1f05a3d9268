package io.lockstep.archivetools.figures;

import io.lockstep.archivetools.metrics.Dealing;
import io.lockstep.archivetools.metrics.Equity;
import io.lockstep.archivetools.metrics.Exposure;
import io.lockstep.archivetools.metrics.Performance;
import io.lockstep.archivetools.metrics.Returns;
import io.lockstep.archivetools.metrics.TradeStats;
import io.lockstep.archivetools.text.UnitWords;
import java.util.List;

/** The metrics of a result as lines of text, for the terminal and the report. */
public final class Figures {
    /** One line, with the definition of its metrics. */
    public record Figure(String name, String text, String definition) {}

    private final Performance result;

    private Figures(Performance result) {
        this.result = result;
    }

    public static List<Figure> of(Performance result) {
        final Figures figures = new Figures(result);
        return List.of(
                figures.profit(),
                figures.breakdown(),
                figures.benchmark(),
                figures.drawdown(),
                figures.growth(),
                figures.ratios(),
                figures.trades(),
                figures.expectancy(),
                figures.fills(),
                figures.turnover(),
                figures.exposure());
    }

    private Figure profit() {
        final Equity equity = result.equity();
        return new Figure(
                "profit",
                Words.money(equity.profitUnits(), result.asset()) + ", " + Words.percent(equity.profitPart())
                        + " of the capital"
                        + (result.profitRange().isEmpty()
                                ? ""
                                : "; " + result.profitRange() + " with the worst and the best fills within candles"),
                "Net PnL after fees and funding. Open positions are valued at the mid price.");
    }

    private Figure breakdown() {
        final Performance.Money money = result.money();
        return new Figure(
                "breakdown",
                "realised " + Words.signed(money.closedUnits()) + ", unrealised " + Words.signed(money.openUnits())
                        + ", fees " + Words.signed(-money.feesUnits()) + ", funding "
                        + Words.signed(money.fundingUnits()),
                "These amounts come from the ledger and add up exactly to the profit.");
    }

    private Figure benchmark() {
        return new Figure(
                "benchmark",
                "buy and hold " + Words.percent(result.buyAndHoldPart()),
                "The return of buying the instruments in equal parts at the start, without fees or funding.");
    }

    private Figure drawdown() {
        final Equity.Drawdown deepest = result.equity().deepestDrawdown();
        final Equity.Drawdown largest = result.equity().largestDrawdown();
        final String percent = Words.percent(-deepest.part());
        final String money = Words.money(-largest.units(), result.asset());
        final String text = largest.units() == 0
                ? "none"
                : deepest.equals(largest)
                        ? percent + ", " + money + period(largest)
                        : percent + period(deepest) + "; " + money + period(largest);
        return new Figure(
                "drawdown",
                text,
                "The maximum decline of equity from a peak, in percent of that peak and in money. The two maxima can be"
                        + " different declines. Equity is sampled at each candle's close, or once a second on tick data.");
    }

    private static String period(Equity.Drawdown drawdown) {
        return " (" + Words.minute(drawdown.peakNs()) + " to " + Words.minute(drawdown.troughNs()) + ")";
    }

    private Figure growth() {
        final Equity equity = result.equity();
        return new Figure(
                "CAGR",
                equity.capitalUnits() > 0 && Double.isNaN(equity.cagr())
                        ? "not available: the period is shorter than a day"
                        : Words.percent(equity.cagr()) + ", Calmar " + Words.number(equity.calmar()),
                "CAGR is the compound annual growth rate, for a year of 365 days. The Calmar ratio is CAGR divided by the"
                        + " maximum drawdown in percent.");
    }

    private Figure ratios() {
        final Equity equity = result.equity();
        final Returns returns = equity.returns();
        final String text = equity.isLongEnough()
                ? Words.number(returns.sharpe()) + ", Sortino " + Words.number(returns.sortino()) + ", from "
                        + returns.count() + " " + Words.period(returns) + " returns"
                : "not available: "
                        + (equity.isLost()
                                ? (equity.capitalUnits() > 0 ? "the capital was lost" : "the capital is unknown")
                                : "the period is too short");
        return new Figure(
                "Sharpe",
                text,
                "The Sharpe ratio is the mean return divided by its standard deviation; the Sortino ratio divides by the"
                        + " downside deviation. Both are annualised with 365 days and a risk-free rate of 0.");
    }

    private Figure trades() {
        final TradeStats trades = result.trades().whole();
        final String text = trades.count() == 0
                ? "none closed"
                : Words.count(trades.count()) + ", win rate " + Words.percent(trades.winRate()) + ", average duration "
                        + UnitWords.duration(trades.averageHeldNs());
        return new Figure(
                "trades",
                text,
                "A trade is a position from its first fill until it is flat or reversed. A hedged position is one trade. Only closed trades count.");
    }

    private Figure expectancy() {
        final TradeStats trades = result.trades().whole();
        final String text = trades.count() == 0
                ? "not available: no trade was closed"
                : Words.money(trades.profitUnits() / trades.count(), result.asset()) + " per trade, profit factor "
                        + Words.number(trades.profitFactor());
        return new Figure(
                "expectancy",
                text,
                "Expectancy is the mean profit per trade. The profit factor is the gross profit of winning trades"
                        + " divided by the gross loss of the others. Both include fees and funding.");
    }

    private Figure fills() {
        final Dealing dealing = result.dealing();
        final String text = dealing.fills() == 0
                ? "none"
                : Words.count(dealing.fills()) + ", fill ratio " + Words.percent(dealing.filledPart()) + ", maker "
                        + Words.percent(dealing.makerPart()) + ", taker slippage "
                        + Words.number(dealing.slippagePart() * 1e4) + " bp";
        return new Figure(
                "fills",
                text,
                "Shares are by value. Slippage compares taker fills with the mid price when the order was sent; positive"
                        + " is a cost. Resting orders fill at their own price and are left out.");
    }

    private Figure turnover() {
        final double turnover = result.dealing().turnover();
        return new Figure(
                "turnover",
                Words.amount(turnover, result.asset()) + ", "
                        + Words.number(turnover / (result.equity().capitalUnits() / 1e8)) + " times the capital",
                "The value of all purchases and sales.");
    }

    private Figure exposure() {
        final Exposure exposure = result.exposure();
        return new Figure(
                "exposure",
                Words.percent(exposure.openPart()) + " of the time, average "
                        + Words.amount(exposure.average(), result.asset()) + ", maximum "
                        + Words.amount(exposure.most(), result.asset()),
                "Gross exposure: the value of all long and short positions.");
    }
}
