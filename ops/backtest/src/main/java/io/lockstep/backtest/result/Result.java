package io.lockstep.backtest.result;

import io.lockstep.archivetools.metrics.Days;
import io.lockstep.archivetools.metrics.Dealing;
import io.lockstep.archivetools.metrics.Equity;
import io.lockstep.archivetools.metrics.Exposure;
import io.lockstep.archivetools.metrics.Performance;
import io.lockstep.archivetools.metrics.Series;
import io.lockstep.archivetools.metrics.Trades;
import java.util.List;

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
        List<String> notes)
        implements Performance {
    /** A strategy's parameter. */
    public record Setting(String strategy, String name, String value) {}
}
