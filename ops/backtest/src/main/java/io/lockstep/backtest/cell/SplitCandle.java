package io.lockstep.backtest.cell;

import java.util.Random;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A candle that is played in parts, because timers are due inside it. The parts come from a random walk with the candle's open,
 * high, low and close, at the volatility of the candles before it. No order can influence that walk.
 */
final class SplitCandle {
    private final TickCandle whole;
    private final long priceStepTicks;
    private final boolean isRising;
    private final double open;
    private final double close;
    private final RandomWalk walk;
    private int playedSteps;
    private long playedNs;
    private long priceTicks;

    SplitCandle(TickCandle whole, long priceStepTicks, RecentRanges recent) {
        this.whole = whole;
        this.priceStepTicks = priceStepTicks;
        // Random's first values hardly differ between similar seeds, so the seed is mixed first.
        final Random random = new Random(new SplittableRandom(whole.openNs()).nextLong());
        isRising = whole.close() == whole.open() ? random.nextBoolean() : whole.close() > whole.open();
        open = fraction(whole.open());
        close = fraction(whole.close());
        walk = WalkLibrary.near(open, close, recent.compare(whole), random);
        playedNs = whole.openNs();
        priceTicks = whole.open();
    }

    TickCandle whole() {
        return whole;
    }

    /** The close of the latest part. */
    long priceTicks() {
        return priceTicks;
    }

    /** Takes the part that ends at a time inside the candle; null if it is too short to have prices of its own. */
    @Nullable
    TickCandle takeUntil(long timeNs) {
        final double elapsed = (double) (timeNs - whole.openNs()) / (double) (whole.closeNs() - whole.openNs());
        final int steps = Math.clamp(Math.round(elapsed * RandomWalk.STEPS), 1, RandomWalk.STEPS - 1);
        if (steps <= playedSteps) {
            return null;
        }
        final TickCandle part = part(steps, timeNs, ticks(walk.after(steps)));
        playedSteps = steps;
        playedNs = timeNs;
        priceTicks = part.close();
        return part;
    }

    /** Everything after the latest part. */
    TickCandle rest() {
        return part(RandomWalk.STEPS, whole.closeNs(), whole.close());
    }

    private TickCandle part(int toStep, long closeNs, long closeTicks) {
        final long first = ticks(walk.high(playedSteps, toStep));
        final long second = ticks(walk.low(playedSteps, toStep));
        return new TickCandle(
                        whole.instrumentId(),
                        whole.sequence(),
                        playedNs,
                        closeNs,
                        priceTicks,
                        Math.max(first, second),
                        Math.min(first, second),
                        closeTicks,
                        whole.volumeLots(),
                        whole.quoteLots(),
                        true,
                        whole.marks())
                .including(priceTicks)
                .including(closeTicks);
    }

    /** The walks all rise, so a falling candle is measured from its high. */
    private double fraction(long ticks) {
        return (double) (isRising ? ticks - whole.low() : whole.high() - ticks) / (double) Math.max(1, range());
    }

    private long ticks(double walkPrice) {
        final double fitted = walk.fit(walkPrice, open, close);
        final long steps = Math.round(fitted * (double) range() / (double) priceStepTicks);
        final long distance = walkPrice >= 1 ? range() : Math.min(range(), steps * priceStepTicks);
        return isRising ? whole.low() + distance : whole.high() - distance;
    }

    private long range() {
        return whole.high() - whole.low();
    }
}
