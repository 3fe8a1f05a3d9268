package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.EngineCandle;

/**
 * OHLCV bars of a fixed duration, built from trades or mid prices and aligned to the Unix epoch in log time. The
 * accessors return the latest closed bar, which {@link Strategy#onBar} announces.
 *
 * <p>The first bar is the first complete one after the strategy was started or resumed. A period without trades gives a
 * bar with the previous close as all four prices, and a volume of 0. There are no bars before the first trade, and after
 * a gap of more than {@link #MOST_SILENT} bars they start afresh.
 */
public final class Bars {
    /** The maximum number of empty bars that are delivered when the log time jumps. */
    public static final int MOST_SILENT = 10_000;

    private static final long DAY_NS = 86_400_000_000_000L;

    private static final int OPEN = 0;
    private static final int HIGH = 1;
    private static final int LOW = 2;
    private static final int CLOSE = 3;
    private static final int VOLUME = 4;
    private static final int COUNT = 5;
    private static final int VALUES = 6;

    /** The closed bar comes first, then the open one. */
    private static final int NEXT = VALUES;

    private static final int START_NS = 2 * VALUES;
    private static final int LENGTH_NS = START_NS + 1;
    private static final int NUMBERS = LENGTH_NS + 1;

    private final Memory memory;
    private final int at;
    private final Shard shard;
    private final Parameter lengthNs;
    private final boolean isOfQuotes;

    Bars(Memory memory, Shard shard, Parameter lengthNs, boolean isOfQuotes) {
        this.memory = memory;
        this.shard = shard;
        this.lengthNs = lengthNs;
        this.isOfQuotes = isOfQuotes;
        at = memory.declare(NUMBERS, 0);
    }

    /** Starts with the next multiple of the bar length. */
    void begin(long nowNs) {
        final long[] values = memory.values;
        final long length = lengthNs.get();
        values[at + LENGTH_NS] = length;
        values[at + START_NS] = Math.ceilDiv(nowNs, length) * length;
        values[at + NEXT + COUNT] = 0;
        values[at + NEXT + CLOSE] = 0;
        values[at + NEXT + VOLUME] = 0;
    }

    void onTrade(Shard on, long nowNs, long priceTicks, long quantityLots) {
        if (!isOfQuotes && on == shard) {
            add(nowNs, priceTicks, quantityLots);
        }
    }

    void onQuote(Shard on, long nowNs) {
        if (isOfQuotes && on == shard) {
            add(nowNs, on.book().twiceMidTicks() / 2, 0);
        }
    }

    long lengthNs() {
        return memory.values[at + LENGTH_NS];
    }

    /** Whether a bar is a whole number of such candles. Months, and days with a change to summer time, may be an eighth longer. */
    boolean fits(long candleNs) {
        final long length = lengthNs();
        return length == candleNs
                || (DAY_NS % candleNs == 0 ? length % candleNs == 0 : length >= candleNs - candleNs / 8);
    }

    /** Adds a whole candle, which counts as one trade. If the strategy started during it, it still begins the first bar. */
    void onCandle(long nowNs, EngineCandle candle) {
        final long[] values = memory.values;
        final int next = at + NEXT;
        if (values[next + CLOSE] == 0 && candle.openNs() == values[at + START_NS] - lengthNs()) {
            values[at + START_NS] = candle.openNs();
        }
        if (nowNs >= values[at + START_NS]) {
            add(nowNs, candle.open(), isOfQuotes ? 0 : candle.volumeLots());
            values[next + HIGH] = Math.max(candle.high(), values[next + HIGH]);
            values[next + LOW] = Math.min(candle.low(), values[next + LOW]);
            values[next + CLOSE] = candle.close();
        }
    }

    private void add(long nowNs, long priceTicks, long lots) {
        final long[] values = memory.values;
        if (nowNs < values[at + START_NS]) {
            return;
        }
        final int next = at + NEXT;
        final boolean isFirst = values[next + COUNT] == 0;
        values[next + OPEN] = isFirst ? priceTicks : values[next + OPEN];
        values[next + HIGH] = isFirst ? priceTicks : Math.max(priceTicks, values[next + HIGH]);
        values[next + LOW] = isFirst ? priceTicks : Math.min(priceTicks, values[next + LOW]);
        values[next + CLOSE] = priceTicks;
        values[next + VOLUME] = Math.addExact(values[next + VOLUME], lots);
        values[next + COUNT]++;
    }

    /** The closing time of the open bar. */
    long dueNs() {
        return memory.values[at + START_NS] + memory.values[at + LENGTH_NS];
    }

    /** Closes the open bar, and returns false if there has been no trade yet. */
    boolean complete(long nowNs) {
        final long[] values = memory.values;
        final long length = values[at + LENGTH_NS];
        if (length != lengthNs.get() || (nowNs - dueNs()) / length > MOST_SILENT) {
            begin(nowNs);
            return false;
        }
        final int next = at + NEXT;
        final long close = values[next + CLOSE];
        if (values[next + COUNT] == 0) {
            values[next + OPEN] = close;
            values[next + HIGH] = close;
            values[next + LOW] = close;
        }
        System.arraycopy(values, next, values, at, VALUES);
        values[next + VOLUME] = 0;
        values[next + COUNT] = 0;
        values[at + START_NS] += length;
        return close != 0;
    }

    public long openTicks() {
        return memory.values[at + OPEN];
    }

    public long highTicks() {
        return memory.values[at + HIGH];
    }

    public long lowTicks() {
        return memory.values[at + LOW];
    }

    public long closeTicks() {
        return memory.values[at + CLOSE];
    }

    /** 0 for quote bars. */
    public long volumeLots() {
        return memory.values[at + VOLUME];
    }

    /** The number of trades, quotes or candles in the bar. */
    public long count() {
        return memory.values[at + COUNT];
    }

    /** The closing time of the bar. */
    public long endNs() {
        return memory.values[at + START_NS];
    }

    /** The leg whose prices the bars show. */
    public Shard shard() {
        return shard;
    }
}
