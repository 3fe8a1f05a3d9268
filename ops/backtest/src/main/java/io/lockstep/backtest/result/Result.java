package io.lockstep.backtest.result;

import io.lockstep.archivetools.metrics.Days;
import io.lockstep.archivetools.metrics.Dealing;
import io.lockstep.archivetools.metrics.Equity;
import io.lockstep.archivetools.metrics.Exposure;
import io.lockstep.archivetools.metrics.Fill;
import io.lockstep.archivetools.metrics.Performance;
import io.lockstep.archivetools.metrics.Series;
import io.lockstep.archivetools.metrics.Trade;
import io.lockstep.archivetools.metrics.Trades;
import io.lockstep.python.Indicator;
import io.lockstep.statemachine.engine.Money;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The outcome of one backtest.
 *
 * @param asset the reporting asset, in which all totals are expressed
 * @param fromNs when trading began; 0 if no strategy was started
 * @param toNs the time of the last market event
 * @param ambiguousCandles candles that reached both the stop and the target of a position
 * @param markets the shards on which strategies ran
 * @param buyAndHold PnL over time of the benchmark, in 10^-8 of the asset
 * @param parameters of each strategy, at the end of the test
 * @param notes assumptions and warnings
 * @param haltedNs when a halt, a liquidation or an exception ended some of the trading early; 0 if none did
 * @param indicators by shard, for the chart of a report
 */
public record Result(
        String asset,
        long fromNs,
        long toNs,
        Money money,
        Equity equity,
        Exposure exposure,
        Trades trades,
        Days days,
        Dealing dealing,
        Funnel funnel,
        long ambiguousCandles,
        long liquidations,
        List<Traded> markets,
        Series buyAndHold,
        List<Setting> parameters,
        List<String> notes,
        List<String> warnings,
        long haltedNs,
        ProfitRange range,
        TradeLabels labels,
        HedgedTrades hedges,
        List<MarkOuts.Row> markOuts,
        Map<Integer, List<Indicator>> indicators)
        implements Performance {
    /** A strategy's parameter. */
    public record Setting(String strategy, String name, String value) {}

    @Override
    public String profitRange() {
        return range.finerData().isEmpty() ? "" : range.text(asset);
    }

    public boolean isHalted() {
        return haltedNs != 0;
    }

    /** The same figures, with other texts. */
    public Result with(List<Setting> settings, List<String> moreWarnings, Map<Integer, List<Indicator>> newIndicators) {
        return new Result(
                asset,
                fromNs,
                toNs,
                money,
                equity,
                exposure,
                trades,
                days,
                dealing,
                funnel,
                ambiguousCandles,
                liquidations,
                markets,
                buyAndHold,
                settings,
                notes,
                Stream.concat(warnings.stream(), moreWarnings.stream()).toList(),
                haltedNs,
                range,
                labels,
                hedges,
                markOuts,
                newIndicators);
    }

    /** For JSON and HTML: the first closed trades, and all open ones. */
    public List<Trade> listedTrades() {
        return Stream.concat(
                        trades.all().stream().filter(trade -> !trade.isOpen()).limit(Trades.KEPT),
                        trades.all().stream().filter(Trade::isOpen))
                .toList();
    }

    /** For JSON and HTML: the first fills. */
    public List<Fill> listedFills() {
        return dealing.fillList().stream().limit(Dealing.KEPT).toList();
    }
}
