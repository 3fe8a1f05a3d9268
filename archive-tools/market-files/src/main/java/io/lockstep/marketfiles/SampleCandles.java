package io.lockstep.marketfiles;

import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;

/**
 * Generates candles from a random walk without drift, on which no strategy has an edge. The walk moves every ten seconds, so the intervals
 * of one seed show the same prices. All symbols share a part of each move, as coins do.
 */
public record SampleCandles(long seed, Duration interval, int days) {
    /** In a file's name, this marks its prices as generated. */
    public static final String MARKER = ".synthetic.";

    public static final Instant START = Instant.parse("2024-01-01T00:00:00Z");

    private static final int MAX_DAYS = 3_650;
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration STEP = Duration.ofSeconds(10);
    private static final double DAILY_VOLATILITY = 0.03;
    private static final double STEP_VOLATILITY = DAILY_VOLATILITY / StrictMath.sqrt((double) DAY.dividedBy(STEP));

    /** The squares of the two weights add up to 1. */
    private static final double MARKET_WEIGHT = 0.8;

    private static final double COIN_WEIGHT = 0.6;

    /** In the quote asset. */
    private static final double MEAN_STEP_TURNOVER = 200_000;

    public SampleCandles {
        if (interval.toSecondsPart() != 0 || DAY.toSeconds() % interval.toSeconds() != 0) {
            throw new IllegalArgumentException(
                    "the interval must be whole minutes that divide a day, such as 5m, 1h or 1d");
        }
        if (days < 1 || days > MAX_DAYS) {
            throw new IllegalArgumentException("the number of days must be from 1 to " + MAX_DAYS + ", but is " + days);
        }
    }

    public static boolean isMarked(Path file) {
        return String.valueOf(file.getFileName()).contains(MARKER);
    }

    public long count() {
        return DAY.multipliedBy(days).dividedBy(interval);
    }

    /** Writes a symbol's candles as CSV. They are the same on every machine. */
    public void write(String symbol, Writer out) throws IOException {
        final Random market = new Random(seed);
        final Random coin = new Random(seed * 31 + symbol.hashCode());
        double price = symbol.equals("BTCUSDT") ? 60_000 : 3_000;
        out.write("time,open,high,low,close,volume\n");
        for (long candle = 0; candle < count(); candle++) {
            final double open = price;
            double high = price;
            double low = price;
            double volume = 0;
            for (long step = interval.dividedBy(STEP); step > 0; step--) {
                final double move = MARKET_WEIGHT * unitStep(market) + COIN_WEIGHT * unitStep(coin);
                price *= 1 + STEP_VOLATILITY * move;
                high = Math.max(high, price);
                low = Math.min(low, price);
                volume += MEAN_STEP_TURNOVER * move * move / price;
            }
            out.write(START.plus(interval.multipliedBy(candle)).toString());
            for (final double value : new double[] {open, high, low, price, volume}) {
                out.write("," + new BigDecimal(value).setScale(2, RoundingMode.HALF_EVEN));
            }
            out.write('\n');
        }
    }

    /** Uniform, with the mean 0 and the variance 1. */
    private static double unitStep(Random random) {
        return (random.nextDouble() - 0.5) * StrictMath.sqrt(12);
    }
}
