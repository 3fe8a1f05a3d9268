package io.lockstep.backtest.result;

import io.lockstep.statemachine.engine.market.Instrument;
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
        List<String> notes) {
    public Instrument instrument(int shardId) {
        return markets.stream()
                .filter(each -> each.shardId == shardId)
                .findFirst()
                .orElseThrow()
                .instrument;
    }

    /** The return of buying all instruments in equal parts at the start and holding them, without fees or funding. */
    public double buyAndHoldPart() {
        return markets.stream().mapToDouble(Traded::buyAndHoldPart).average().orElse(0);
    }

    /** The components of the PnL, in 10^-8 of the reporting asset. */
    public record Money(long closedUnits, long feesUnits, long fundingUnits, long openUnits) {
        static final Money ZERO = new Money(0, 0, 0, 0);

        public long profitUnits() {
            return closedUnits - feesUnits + fundingUnits + openUnits;
        }

        Money plus(Money other) {
            return new Money(
                    closedUnits + other.closedUnits,
                    feesUnits + other.feesUnits,
                    fundingUnits + other.fundingUnits,
                    openUnits + other.openUnits);
        }
    }

    /**
     * The result of one shard.
     *
     * @param buyAndHoldPart the change of the instrument's value during the test
     */
    public record Traded(int shardId, Instrument instrument, Money money, TradeStats trades, double buyAndHoldPart) {}

    /** A strategy's parameter. */
    public record Setting(String strategy, String name, String value) {}
}
