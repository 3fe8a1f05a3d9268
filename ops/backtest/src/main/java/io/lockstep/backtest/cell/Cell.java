package io.lockstep.backtest.cell;

import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.feed.MarketData;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.engine.strategy.StrategyTrace;
import java.io.IOException;
import java.util.List;

/**
 * A cell in virtual time: whoever drives it says how late it is, then what the market does. In between happens what is due:
 * orders arrive at the venue, answers come back, timers fire.
 */
public interface Cell {
    /** Sets a cell up, ready to trade; its strategies are not started. */
    @FunctionalInterface
    interface Opener {
        /** @throws IOException where the cell's settings are refused, with the reason */
        Cell open(long startNs, PaperCell.Settings settings, StrategyFactory strategies) throws IOException;
    }

    /** Names the source of the prices that timers inside a candle meet. */
    default void readAhead(UpcomingCandles candles) {}

    /** It is so late: does all that was due before. */
    void advance(long nowNs) throws IOException;

    /**
     * Executes the orders that candles reach and leaves the books at their close. To be called in the candles' last nanosecond, or
     * at the open for an opening step.
     *
     * @throws IOException if a strategy's bars cannot be built from these candles
     */
    default void trade(CandleStep step) throws IOException {
        throw new IOException("this cell accepts quotes and trades, but no candles");
    }

    /** Publishes the close of candles to the strategies. To be called at their closing time, after {@link #trade}. */
    default void publish(CandleStep step) {}

    /** Closes a shard's position at its last price, if its size allows that, and ends the instrument's market data. */
    default void delist(Shard shard) {}

    /** From the close that the engine sees to the open at which the instrument's latest order trades, in the engine's ticks. */
    default long openGapTicks(int instrumentId) {
        return 0;
    }

    /** What the candles of an instrument have left open so far. */
    default ExitRange exitRange(int instrumentId) {
        return ExitRange.NONE;
    }

    /** The leverage that was chosen for the shard's trade; 1 if none was. */
    default double leverage(Shard shard) {
        return 1;
    }

    /** False for a shard that only supplies prices. */
    default boolean hasCapital(Shard shard) {
        return true;
    }

    /** The number of candles that reached both the stop and the target of a position, and were resolved as a stop. */
    default long ambiguousCandles() {
        return 0;
    }

    default boolean hasPlayedCandles() {
        return false;
    }

    /** How often the venue liquidated a position, in whole or in part. */
    default long liquidations() {
        return 0;
    }

    /** From here on somebody is told what the engine does, and why. */
    void attach(EventSink events, StrategyTrace why);

    /** Why gateways send nothing any more; empty where all do. */
    List<String> closedGates();

    /** For each account, the latest order that its gateway rejected for lack of funds. */
    default List<String> shortfalls() {
        return List.of();
    }

    /** What an operator can do. */
    Commands commands();

    /** Ends a halt of the whole cell, which takes two operators. */
    default void resume() throws IOException {
        throw new UnsupportedOperationException("the cell of a backtest has only one operator");
    }

    /** Where the market enters. */
    MarketData market();

    /** To look at. */
    EngineState engine();
}
