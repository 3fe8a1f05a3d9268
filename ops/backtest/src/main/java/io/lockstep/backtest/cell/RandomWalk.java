package io.lockstep.backtest.cell;

import java.util.Random;
import java.util.SplittableRandom;

/** A Brownian motion in {@link #STEPS} steps, scaled to a low of 0 and a high of 1, and mirrored so that it ends above its start. */
final class RandomWalk {
    static final int STEPS = 128;

    /** A step's move, and its extremes relative to its start. */
    private record Step(float move, float high, float low) {}

    /** Walks draw their steps from here, which is much faster than computing them. Its length is a power of two. */
    private static final Step[] POOL = createPool(8_192);

    private final float[] highs = new float[STEPS];
    private final float[] lows = new float[STEPS];
    private final float[] closes = new float[STEPS];
    private final boolean isRising;
    private final float origin;
    private final float open;
    private final float close;
    private final float range;

    RandomWalk(int seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        float price = 0;
        for (int i = 0; i < STEPS; i++) {
            final Step step = POOL[(int) random.nextLong() & (POOL.length - 1)];
            highs[i] = price + step.high;
            lows[i] = price + step.low;
            price += step.move;
            closes[i] = price;
        }
        final float high = max(0, STEPS);
        final float low = min(0, STEPS);
        range = high - low;
        isRising = price >= 0;
        origin = isRising ? low : high;
        open = fraction(0);
        close = fraction(price);
    }

    /** Each step has its mirror image, so walks have no drift. The algorithms of {@link Random} are the same in every JDK. */
    private static Step[] createPool(int size) {
        final Random random = new Random(1);
        final Step[] pool = new Step[size];
        for (int i = 0; i < size; i += 2) {
            final float move = (float) random.nextGaussian();
            pool[i] = new Step(move, bridgeMaximum(move, random), -bridgeMaximum(-move, random));
            pool[i + 1] = new Step(-move, -pool[i].low, -pool[i].high);
        }
        return pool;
    }

    /** Draws the maximum of a Brownian bridge of unit variance from 0 to {@code end}. */
    private static float bridgeMaximum(double end, Random random) {
        return (float) ((end + Math.sqrt(end * end - 2 * StrictMath.log(1 - random.nextDouble()))) / 2);
    }

    private float fraction(float price) {
        return (isRising ? price - origin : origin - price) / range;
    }

    double open() {
        return open;
    }

    double close() {
        return close;
    }

    /** From the low to the high, in standard deviations of a step. */
    double range() {
        return range;
    }

    /** The high of the steps from {@code from} up to, but excluding, {@code to}. */
    double high(int from, int to) {
        return fraction(isRising ? max(from, to) : min(from, to));
    }

    double low(int from, int to) {
        return fraction(isRising ? min(from, to) : max(from, to));
    }

    private float max(int from, int to) {
        float max = highs[from];
        for (int i = from + 1; i < to; i++) {
            max = Math.max(max, highs[i]);
        }
        return max;
    }

    private float min(int from, int to) {
        float min = lows[from];
        for (int i = from + 1; i < to; i++) {
            min = Math.min(min, lows[i]);
        }
        return min;
    }

    double after(int steps) {
        return fraction(closes[steps - 1]);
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
