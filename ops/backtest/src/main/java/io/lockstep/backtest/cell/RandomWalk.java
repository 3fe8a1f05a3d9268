package io.lockstep.backtest.cell;

import java.util.Random;

/** A Brownian motion in {@link #STEPS} steps, scaled to a low of 0 and a high of 1, and mirrored so that it ends above its start. */
final class RandomWalk {
    static final int STEPS = 128;

    private static final int LIBRARY_SIZE = 2_048;

    /** More candidates would fit a candle better, but select the same few walks for each shape. */
    private static final int CANDIDATES = 96;

    /** Created on first use. The algorithms of {@link Random} are specified, so every JDK gives the same walks. */
    private static final class Library {
        static final RandomWalk[] WALKS = new RandomWalk[LIBRARY_SIZE];

        static {
            final Random random = new Random(1);
            for (int i = 0; i < WALKS.length; i++) {
                WALKS[i] = new RandomWalk(random);
            }
        }
    }

    private final float[] highs = new float[STEPS];
    private final float[] lows = new float[STEPS];
    private final float[] closes = new float[STEPS];
    private final float open;
    private final float close;

    private RandomWalk(Random random) {
        float price = 0;
        float high = 0;
        float low = 0;
        for (int i = 0; i < STEPS; i++) {
            final float move = (float) random.nextGaussian();
            highs[i] = price + bridgeMaximum(move, random);
            lows[i] = price - bridgeMaximum(-move, random);
            price += move;
            closes[i] = price;
            high = Math.max(high, highs[i]);
            low = Math.min(low, lows[i]);
        }
        final float origin = price >= 0 ? low : high;
        final float range = price >= 0 ? high - low : low - high;
        for (int i = 0; i < STEPS; i++) {
            final float first = (highs[i] - origin) / range;
            final float second = (lows[i] - origin) / range;
            highs[i] = Math.max(first, second);
            lows[i] = Math.min(first, second);
            closes[i] = (closes[i] - origin) / range;
        }
        open = -origin / range;
        close = closes[STEPS - 1];
    }

    /** Draws the maximum of a Brownian bridge of unit variance from 0 to {@code end}. */
    private static float bridgeMaximum(double end, Random random) {
        return (float) ((end + Math.sqrt(end * end - 2 * StrictMath.log(1 - random.nextDouble()))) / 2);
    }

    /** Draws a walk that opens and closes near these fractions of its range. */
    static RandomWalk near(double open, double close, Random random) {
        RandomWalk nearest = Library.WALKS[0];
        double minDistance = Double.MAX_VALUE;
        final int first = random.nextInt(LIBRARY_SIZE);
        for (int i = 0; i < CANDIDATES; i++) {
            final RandomWalk walk = Library.WALKS[(first + i) % LIBRARY_SIZE];
            final double distance = Math.abs(walk.open - open) + Math.abs(walk.close - close);
            if (distance < minDistance) {
                minDistance = distance;
                nearest = walk;
            }
        }
        return nearest;
    }

    /** The high of the steps from {@code from} up to, but excluding, {@code to}. */
    double high(int from, int to) {
        float high = 0;
        for (int i = from; i < to; i++) {
            high = Math.max(high, highs[i]);
        }
        return high;
    }

    double low(int from, int to) {
        float low = 1;
        for (int i = from; i < to; i++) {
            low = Math.min(low, lows[i]);
        }
        return low;
    }

    double after(int steps) {
        return closes[steps - 1];
    }

    /** Maps a price of this walk to one that opens and closes at exactly these fractions. The order of prices is kept. */
    double fit(double price, double toOpen, double toClose) {
        if (price <= open) {
            return open == 0 ? toOpen : toOpen * price / open;
        }
        return price <= close
                ? toOpen + (toClose - toOpen) * (price - open) / (close - open)
                : toClose + (1 - toClose) * (price - close) / (1 - close);
    }
}
