package io.lockstep.backtest.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The parts of a split candle, against the random walks that the candles were made from. */
final class SplitCandleTest {
    private static final long HOUR_NS = 3_600_000_000_000L;
    private static final int MOVES = 900;
    private static final long OPEN = 1_000_000;

    /** The standard deviation of a candle's move, in ticks. */
    private static final double SIGMA = 600;

    private static TickCandle candle(long hour, long open, long high, long low, long close) {
        return new TickCandle(0, hour, hour * HOUR_NS, (hour + 1) * HOUR_NS, open, high, low, close, 1, 1, true, null);
    }

    @Test
    void shouldJoinToTheWholeCandle() {
        final SplittableRandom random = new SplittableRandom(1);
        final RecentRanges recent = new RecentRanges();
        for (int hour = 0; hour < 5_000; hour++) {
            final long step = 1L + random.nextInt(3);
            final long low = 100 * step;
            final int steps = random.nextInt(hour % 2 == 0 ? 4 : 1_000);
            final long open = low + step * random.nextInt(steps + 1);
            final long close = low + step * random.nextInt(steps + 1);
            final TickCandle whole = candle(hour, open, low + step * steps, low, close);
            final SplitCandle split = new SplitCandle(whole, step, recent);
            recent.add(whole);

            final TickCandle first = Objects.requireNonNull(split.takeUntil(whole.openNs() + random.nextLong(HOUR_NS)));
            final TickCandle rest = split.rest();

            assertThat(new long[] {
                        first.open(),
                        Math.max(first.high(), rest.high()),
                        Math.min(first.low(), rest.low()),
                        rest.close()
                    })
                    .containsExactly(open, whole.high(), low, close);
            assertThat(rest.open()).isEqualTo(first.close());
            assertThat(first.close() % step).isZero();
        }
    }

    /** A buy order rests from the open, and is replaced by a market order at its timeout. Gains are against the close. */
    @ParameterizedTest
    @CsvSource({"30, 0.1", "150, 0.05", "150, 0.4", "450, 0.3", "450, 1", "750, 0.7"})
    void shouldFillALimitOrderAsTheWalkDoes(int timeoutMoves, double sigmas) {
        final Comparison result = compare(6_000, timeoutMoves, sigmas, 0);
        assertThat(result.drawn.fills / 6_000).isCloseTo(result.walked.fills / 6_000, within(0.05));
        assertThat(result.drawn.limitGain / 6_000).isCloseTo(result.walked.limitGain / 6_000, within(0.05));
        assertThat(result.drawn.marketGain / 6_000).isCloseTo(result.walked.marketGain / 6_000, within(0.05));
    }

    /** Walks that are only scaled to a large candle swing too widely, and reach such a limit up to three times as often. */
    @ParameterizedTest
    @ValueSource(doubles = {0, 0.35})
    void shouldFillADistantOrderAsSeldomAsTheWalkDoes(double volatilityChange) {
        final Comparison result = compare(20_000, 150, 1, volatilityChange);
        assertThat(result.drawn.fills).isCloseTo(result.walked.fills, withinPercentage(20));
        assertThat(result.drawn.limitGain / result.drawn.fills)
                .isCloseTo(result.walked.limitGain / result.walked.fills, within(0.15));
    }

    private record Comparison(Outcomes walked, Outcomes drawn) {}

    /** @param volatilityChange the standard deviation of the logarithm of each candle's volatility */
    private static Comparison compare(int hours, int timeoutMoves, double sigmas, double volatilityChange) {
        final long limit = OPEN - Math.round(sigmas * SIGMA);
        final SplittableRandom random = new SplittableRandom(2);
        final RecentRanges recent = new RecentRanges();
        final Comparison result = new Comparison(new Outcomes(limit), new Outcomes(limit));
        for (int hour = 0; hour < hours; hour++) {
            final double sigma = SIGMA * Math.exp(volatilityChange * random.nextGaussian());
            final TickCandle early = walk(candle(hour, OPEN, OPEN, OPEN, OPEN), timeoutMoves, sigma, random);
            final TickCandle whole = walk(early, MOVES - timeoutMoves, sigma, random);
            final long timeoutNs = whole.openNs() + HOUR_NS / MOVES * timeoutMoves;
            result.walked.add(early, whole);
            result.drawn.add(Objects.requireNonNull(new SplitCandle(whole, 1, recent).takeUntil(timeoutNs)), whole);
            recent.add(whole);
        }
        return result;
    }

    private static TickCandle walk(TickCandle start, int moves, double sigma, SplittableRandom random) {
        long price = start.close();
        long high = start.high();
        long low = start.low();
        for (int i = 0; i < moves; i++) {
            price += Math.round(random.nextGaussian() * sigma / Math.sqrt(MOVES));
            high = Math.max(high, price);
            low = Math.min(low, price);
        }
        return candle(start.sequence(), start.open(), high, low, price);
    }

    /** Gains are in standard deviations of a candle. */
    private static final class Outcomes {
        private final long limit;
        private double fills;
        private double limitGain;
        private double marketGain;

        Outcomes(long limit) {
            this.limit = limit;
        }

        void add(TickCandle early, TickCandle whole) {
            if (early.low() < limit) {
                fills++;
                limitGain += (double) (whole.close() - limit) / SIGMA;
            } else {
                marketGain += (double) (whole.close() - early.close()) / SIGMA;
            }
        }
    }
}
