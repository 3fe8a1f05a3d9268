package io.lockstep.backtest.data;

import io.lockstep.backtest.cell.TickCandle;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.MarketData;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Market data of the past. It is not open, and can be played several times, also at once. */
public interface PastMarket {
    /** All that it has something of, with their rules, numbered from 0. */
    List<FeedInstrument> instruments();

    /** What people should know of it: where the rules are from, and how rough it is. */
    List<String> notes();

    /** Rows that the last finished playback skipped or repaired. */
    default List<String> warnings() {
        return List.of();
    }

    /** How long the market's news may be ago before prices count as too old: longer than the usual pause between two. */
    long pauseNs();

    /** Supplies the time frames of the strategies, the shortest first. */
    @FunctionalInterface
    interface BarLengths {
        List<Long> getNs() throws IOException;
    }

    /** Stops playing the candles from which the shortest bars cannot be built, if there are others. */
    default PastMarket forBars(BarLengths bars) throws IOException {
        return this;
    }

    /** The series that are not played, but fill longer bars before an instrument's other data begins. */
    default List<List<TickCandle>> longerCandles() {
        return List.of();
    }

    /** The cell that it was told to; null where it is of no cell's log. */
    default @Nullable LoggedCell cell() {
        return null;
    }

    /** @param to is told of each step; never but from within {@link Playback#tell} */
    Playback play(MarketData to) throws IOException;
}
