package io.lockstep.archivetools.metrics;

import io.lockstep.statemachine.engine.market.Instrument;
import java.util.List;

/** The metrics of a period of trading, in a backtest or in a cell. */
public interface Performance {
    /** The reporting asset, in which all totals are expressed. */
    String asset();

    long fromNs();

    long toNs();

    Money money();

    Equity equity();

    Exposure exposure();

    Trades trades();

    Days days();

    Dealing dealing();

    List<Traded> markets();

    /** PnL over time of the benchmark, in 10^-8 of the asset. */
    Series buyAndHold();

    /** Assumptions and warnings. */
    List<String> notes();

    /** The notes that put the figures in doubt. Reports show them above the figures. */
    default List<String> warnings() {
        return List.of();
    }

    /** The profits with the worst and the best fills that the candles allow; empty if they leave nothing open. */
    default String profitRange() {
        return "";
    }

    default List<String> otherNotes() {
        return notes().stream().filter(note -> !warnings().contains(note)).toList();
    }

    default Instrument instrument(int shardId) {
        return markets().stream()
                .filter(each -> each.shardId == shardId)
                .findFirst()
                .orElseThrow()
                .instrument;
    }

    /** The return of buying all instruments in equal parts at the start and holding them, without fees or funding. */
    default double buyAndHoldPart() {
        return markets().stream().mapToDouble(Traded::buyAndHoldPart).average().orElse(0);
    }

    /** The components of the PnL, in 10^-8 of the reporting asset. */
    record Money(long closedUnits, long feesUnits, long fundingUnits, long openUnits) {
        public static final Money ZERO = new Money(0, 0, 0, 0);

        public long profitUnits() {
            return closedUnits - feesUnits + fundingUnits + openUnits;
        }

        public Money plus(Money other) {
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
     * @param buyAndHoldPart the change of the instrument's value during the period
     */
    record Traded(int shardId, Instrument instrument, Money money, TradeStats trades, double buyAndHoldPart) {}
}
