package io.lockstep.strategyapi;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * A strategy's instruments, money, time and declarations.
 *
 * <p>Methods that declare something may be called only in the strategy's constructor. The constructor runs again whenever a member
 * starts, so it cannot read the market or trade. Declared state survives restarts, failovers and stops. A new version of the jar
 * keeps the state whose name and size are unchanged.
 */
public interface Portfolio extends Explainer {
    /** {@return the instruments, in the order of the cell file or of the backtest's data} */
    List<Instrument> instruments();

    /**
     * {@return the instrument with a symbol}
     *
     * @param symbol {@code BTCUSDT}; if that is ambiguous, with the market ({@code BTCUSDT.spot}, {@code BTCUSDT.usdm}, {@code
     *     BTC-USDT.okx}) and if necessary the account ({@code BTCUSDT.spot#1}). A prefix names the exchange:
     *     {@code okx:BTC/USDT:USDT}
     * @throws IllegalArgumentException unless exactly one instrument matches
     */
    Instrument instrument(String symbol);

    /**
     * Declares bars of one length for all instruments.
     *
     * @param length such as {@code "1s"}, {@code "5m"}, {@code "4h"}, {@code "1d"} or {@code "1w"}. Bars are aligned to UTC, and
     *     weeks start on Monday
     * @param warmup the number of closed bars that an instrument needs before it is traded, up to 100,000. That many are kept
     * @return the time frame
     */
    Timeframe timeframe(String length, int warmup);

    /**
     * Declares a whole number that operators and backtests can set.
     *
     * @param name up to 28 letters and digits, starting with a letter
     * @param initial the default
     * @param min the smallest value allowed
     * @param max the largest value allowed
     * @return the parameter
     */
    Param param(String name, int initial, int min, int max);

    /**
     * Declares a number with up to 8 decimal places that operators and backtests can set, as {@code 0.02} or {@code 2%}.
     *
     * @param name up to 28 letters and digits, starting with a letter
     * @param initial the default
     * @param min the smallest value allowed
     * @param max the largest value allowed
     * @return the parameter
     */
    Param param(String name, double initial, double min, double max);

    /**
     * Declares a persistent number.
     *
     * @param name unique in the strategy
     * @param initial its first value
     * @return the variable
     */
    Variable variable(String name, double initial);

    /**
     * Declares a persistent array of numbers, initially 0.
     *
     * @param name unique in the strategy
     * @param size its length
     * @return the array
     */
    State state(String name, int size);

    /**
     * Declares a function that the workers of {@code lockstep calc} run.
     *
     * @param name of the function: up to 32 letters, digits and underscores
     * @return the calculation
     */
    Calculation calculation(String name);

    /**
     * Declares one object for each instrument, such as an indicator or a variable.
     *
     * @param <T> the type of the objects
     * @param factory called once for each instrument
     * @return the objects
     */
    <T> PerInstrument<T> each(Function<Instrument, T> factory);

    /**
     * Declares an action that runs by the calendar, after any bars that close at the same time. An action that was due several
     * times while the cell was down runs once.
     *
     * @param when days, time and an IANA zone or offset: {@code "daily 00:00 UTC"}, {@code "MON-FRI 09:30 America/New_York"}, {@code "MON,THU 08:00
     *     UTC+08:00"}, {@code "day 1 00:00 UTC"} or {@code "last day 16:00 Europe/London"}
     * @param action such as {@code this::rebalance}
     */
    void schedule(String when, Runnable action);

    /**
     * {@return cash plus the value of the strategy's own positions} The cash is that of all its accounts. If the built-in parameter
     * {@code capital} is set, equity is that amount plus the strategy's own PnL. NaN until the venues have reported the balances.
     */
    double equity();

    /**
     * {@return the money that is free for new positions} This is equity less the strategy's spot positions, the margin of its
     * derivative positions, and open spot buy orders. NaN until the venues have reported the balances.
     */
    double cash();

    /** {@return the number of instruments with a position or a pending entry, not counting those that are being closed} */
    int openPositions();

    /**
     * Skips entries while this many instruments have a position or an entry order. Like the other trade rules, it holds until the
     * strategy is started again, so set it in {@link PortfolioStrategy#onStart}.
     *
     * @param count 0 skips all entries
     */
    void maxOpenPositions(int count);

    /**
     * Skips an instrument's entries for some time after each of its trades.
     *
     * @param duration from the fill that closed the position
     */
    void cooldown(Duration duration);

    /**
     * Gives every trade a take-profit from an age on, until a greater age applies. {@link Instrument#takeProfit} takes precedence.
     *
     * @param age one of up to 32
     * @param profit on the average entry price, before fees: 0.02 is 2 %, and -1 closes at any loss
     */
    void profitTarget(Duration age, double profit);
    /**
     * Sorts the warm instruments by a score. Those with a score of NaN are left out, and ties keep their order.
     *
     * @param score called once for each warm instrument
     * @return the highest score first; the next call reuses the list
     */
    List<Instrument> rank(ToDoubleFunction<Instrument> score);

    /** {@return the time of the log, which is the same on all members} */
    Instant now();

    /**
     * {@return the time of the log in a time zone}
     *
     * @param zone as in {@link #schedule}
     */
    LocalDateTime now(String zone);
}
