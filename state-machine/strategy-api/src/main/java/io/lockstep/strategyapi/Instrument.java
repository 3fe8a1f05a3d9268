package io.lockstep.strategyapi;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One instrument on one account, with the strategy's own position in it. Other strategies on the same account and instrument have
 * separate positions.
 *
 * <p>Orders are sent after the callback returns, and must pass the risk checks. Quantities are rounded toward zero to the venue's
 * lot size, and prices to its tick size. A NaN or infinite argument throws an {@link IllegalArgumentException}.
 */
public interface Instrument extends Explainer {
    /** {@return the venue's symbol, such as {@code BTCUSDT}} */
    String symbol();

    /** {@return whether the position can be negative, which it cannot on spot} */
    boolean canShort();

    /**
     * {@return this instrument's bars}
     *
     * @param timeframe one that the strategy has declared
     */
    Bars bars(Timeframe timeframe);

    /**
     * Declares a persistent number for this instrument.
     *
     * @param name unique for the instrument
     * @param initial its first value
     * @return the variable
     */
    Variable variable(String name, double initial);

    /**
     * Declares a function that the workers of {@code lockstep calc} run for this instrument.
     *
     * @param name of the function: up to 32 letters, digits and underscores
     * @return the calculation
     */
    Calculation calculation(String name);

    /** {@return whether every time frame has its warm-up bars} Until then, orders that would add to the position are ignored. */
    boolean isWarm();

    /**
     * {@return its place in the strategy's pair list, from 1; 0 if it is not selected} An instrument that is not selected gets no new
     * trade. Without a pair list, all are selected.
     */
    default int rank() {
        return 1;
    }

    /** {@return the last trade price, kept between the best bid and ask; NaN without market data} */
    double price();

    /** {@return the best bid; NaN without a quote} */
    double bid();

    /** {@return the best ask; NaN without a quote} */
    double ask();

    /** {@return the fraction of its value that a long position pays at the next funding time; 0 on spot} */
    double fundingRate();

    /** {@return the period of {@link #fundingRate}: 8 hours if the venue states none, and zero on spot} */
    default Duration fundingInterval() {
        throw new UnsupportedOperationException("this implementation of Instrument has no funding interval");
    }

    /** {@return when funding is paid next; null on spot, and until a rate has arrived} */
    default @Nullable Instant nextFundingTime() {
        return null;
    }

    /** {@return the position in whole lots; negative if short} */
    double position();

    /** {@return whether there is no position, or only a remainder below the venue's minimum order} */
    boolean isFlat();

    /** {@return the average entry price without fees; NaN without a position} */
    double entryPrice();

    /** {@return the position's value as a fraction of equity; negative if short} */
    double weight();

    /** {@return the realised and unrealised PnL since the strategy was defined, after fees and funding} */
    double pnl();

    /** {@return the PnL of the open position alone, before fees and funding; 0 without a position} */
    default double unrealisedPnl() {
        return position() == 0 ? 0 : position() * (price() - entryPrice());
    }

    /** {@return {@link #unrealisedPnl} as a fraction of the position's cost: 0.05 is a gain of 5%, also if short} */
    default double unrealisedReturn() {
        return position() == 0 ? 0 : unrealisedPnl() / Math.abs(position() * entryPrice());
    }

    /**
     * Trades at market until the position has a size. The latest target replaces an earlier one, and cancels the limit orders that
     * were placed before it. Across the portfolio, positions are reduced before others are increased. A difference below the venue's
     * minimum order is not traded.
     *
     * <p>A reduction is retried until it succeeds or trading is halted. An increase is retried for up to a minute, and only while
     * the obstacle is temporary, such as a failover.
     *
     * @param quantity negative for a short position
     * @throws IllegalArgumentException if the quantity is negative on spot
     */
    void targetPosition(double quantity);

    /**
     * Like {@link #targetPosition}, for a fraction of {@linkplain Portfolio#equity equity} at the current {@link #price}. A spot
     * purchase is reduced to the cash that is available.
     *
     * @param weight 0.25 is 25 %; negative for a short position; at most 100 either way
     */
    void targetWeight(double weight);

    /**
     * Moves this instrument to a position in slices, and hedges each on another. It adopts what both hold, and ends {@link #hedgeFills}.
     * The request is skipped while either belongs to another hedged position that is not flat.
     *
     * @param second another market of the same coin
     * @param quantity negative for a short position; 0 closes both legs
     * @return the hedged position, for its settings; it has no legs if the request did not open one
     */
    default Hedge targetHedged(Instrument second, double quantity) {
        throw new UnsupportedOperationException("this implementation of Instrument cannot hedge");
    }

    /**
     * Hedges this instrument's position, and each further fill, on another. Orders that could not be hedged are rejected or cancelled.
     *
     * @param second another market of the same coin
     * @return the hedged position, for its settings
     * @throws IllegalStateException if either belongs to another hedged position
     */
    default Hedge hedgeFills(Instrument second) {
        throw new UnsupportedOperationException("this implementation of Instrument cannot hedge");
    }

    /** {@return the hedged position of which this is either leg; it has no legs if there is none} */
    default Hedge hedge() {
        throw new UnsupportedOperationException("this implementation of Instrument cannot hedge");
    }

    /** Cancels the exits and limit orders, and closes the position at market. If that fails, the exits are restored. */
    void close();

    /**
     * Closes a part of the position at market, and cancels the limit orders. The exits stay. A remainder below the venue's minimum
     * order is closed too.
     *
     * @param fraction from 0 to 1
     */
    void close(double fraction);

    /**
     * Grows or shrinks the open trade. Unlike {@link #targetPosition}, it does nothing if the trade has ended, is being closed, or has the
     * other side. The exits keep their prices and follow each fill. A remainder below the venue's minimum order is closed too.
     *
     * @param quantity the new position; negative if short
     */
    default void resize(double quantity) {
        throw new UnsupportedOperationException("this implementation of Instrument cannot resize a trade");
    }

    /**
     * Trades the target, close or resize that this callback has just requested with a limit order. The exits stay armed, and protect
     * each fill. The closing part of a reversal is still traded at market.
     *
     * @param price rounded to the tick size
     * @param timeout after which the engine cancels the order
     * @param thenMarket whether it then trades the rest at market
     */
    default void atLimit(double price, Duration timeout, boolean thenMarket) {
        throw new UnsupportedOperationException("this implementation of Instrument has no targets with a limit");
    }

    /**
     * Moves the order of {@link #atLimit}, if it is still open. Its timeout stays.
     *
     * @param price rounded to the tick size
     */
    default void reprice(double price) {
        throw new UnsupportedOperationException("this implementation of Instrument has no targets with a limit");
    }

    /** {@return the price of {@link #atLimit} until its target is reached or has timed out; otherwise NaN} */
    default double limitPrice() {
        return Double.NaN;
    }

    /** {@return the orders and results of the open trade, or else of the last one} */
    default Trade trade() {
        throw new UnsupportedOperationException("this implementation of Instrument has no history of its trade");
    }

    /** {@return the time of the open trade's first fill; null without a position} */
    @Nullable
    Instant entryTime();

    /** {@return when the last trade ended; null if none has} */
    @Nullable
    Instant exitTime();

    /** {@return the tag of the open trade, or else of the last one; empty if it has none} */
    String tag();

    /**
     * Labels the trade that the current callback's orders open.
     *
     * @param text up to 64 bytes of UTF-8
     */
    void tag(String text);

    /**
     * Skips the orders that would open a position for some time. It replaces an earlier pause.
     *
     * @param duration from now
     */
    void pauseEntries(Duration duration);

    /**
     * Sets a derivative's leverage and margin mode at the exchange. Entries wait for its confirmation, and are rejected if it has other
     * settings. Repeating the call costs nothing.
     *
     * @param leverage from 1 to 1000, within the limit {@code MAX_LEVERAGE}
     * @param isolated false selects cross margin
     */
    default void leverage(int leverage, boolean isolated) {
        throw new UnsupportedOperationException("this implementation of Instrument cannot set leverage");
    }
    /**
     * Sets or moves the stop-loss of the position, or of the entry that is being made. It closes the whole position at market when
     * the bid (for a long) or the ask (for a short) reaches the price. Exits follow the position's size, and end with it.
     *
     * @param price the trigger price; 0 removes the stop
     */
    void stopLoss(double price);

    /**
     * Sets or moves the take-profit, which works like {@link #stopLoss}.
     *
     * @param price the trigger price; 0 removes the take-profit
     */
    void takeProfit(double price);

    /**
     * Sets or changes the trailing stop, which works like {@link #stopLoss} and can be combined with it.
     *
     * @param distance from the best price since it was first set, as a fraction of at most 0.5; 0 removes the trailing stop
     */
    void trailingStop(double distance);

    /**
     * Sets a trailing stop that works only once the price has reached a level. One that is already active stays active.
     *
     * @param distance as in {@link #trailingStop(double)}
     * @param activationPrice 0 activates it at once
     */
    void trailingStop(double distance, double activationPrice);

    /** {@return the price of the stop-loss; NaN if there is none} */
    double stopPrice();

    /**
     * Places a limit order to buy, good until cancelled.
     *
     * @param quantity must be positive
     * @param price rounded down
     * @return the order's id; 0 if the instrument is not warm
     */
    long buyLimit(double quantity, double price);

    /**
     * Places a limit order to sell, good until cancelled. On spot it is reduced to the part of the position that is not yet on offer.
     *
     * @param quantity must be positive
     * @param price rounded up
     * @return the order's id; 0 if the instrument is not warm
     */
    long sellLimit(double quantity, double price);

    /**
     * Cancels a limit order, if it is still open.
     *
     * @param orderId as returned by {@link #buyLimit} or {@link #sellLimit}
     */
    void cancel(long orderId);

    /** Cancels the limit orders that were placed before this call, including that of {@link #atLimit}. The exits stay. */
    void cancelOrders();

    /** {@return the number of open limit orders; those of the current callback are not counted yet} */
    int openOrders();
}
