package io.lockstep.backtest.cell;

import io.lockstep.backtest.cell.RecentRanges.RelativeRange;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Random;
import java.util.stream.IntStream;

/** Finds a {@link RandomWalk} that resembles a candle. It keeps only the walks' shapes, and is created on first use. */
final class WalkLibrary {
    private static final int SIZE = 16_384;

    /** More candidates would fit a candle better, but select the same few walks for each shape. */
    private static final int CANDIDATES = 512;

    private record Shape(int seed, double open, double close, double logRange) {}

    /** In the order of their ranges. */
    private static final Shape[] SHAPES = IntStream.range(0, SIZE)
            .mapToObj(WalkLibrary::shape)
            .sorted(Comparator.comparingDouble(Shape::logRange))
            .toArray(Shape[]::new);

    private static final double[] LOG_RANGES =
            Arrays.stream(SHAPES).mapToDouble(Shape::logRange).toArray();
    private static final double MEAN_LOG_RANGE = Arrays.stream(LOG_RANGES).sum() / SIZE;

    private WalkLibrary() {}

    private static Shape shape(int seed) {
        final RandomWalk walk = new RandomWalk(seed);
        return new Shape(seed, walk.open(), walk.close(), StrictMath.log(walk.range()));
    }

    /** Draws a walk of this relative range that opens and closes near these fractions of its range. */
    static RandomWalk near(double open, double close, RelativeRange range, Random random) {
        final int from = countBelow(range.min());
        final int to = countBelow(range.max());
        final int size = Math.max(CANDIDATES, to - from);
        final int first = Math.clamp((from + to - size) / 2, 0, SIZE - size);
        final int stride = size / CANDIDATES;
        final int start = first + random.nextInt(size - stride * (CANDIDATES - 1));
        Shape nearest = SHAPES[start];
        double minDistance = Double.MAX_VALUE;
        for (int i = 0; i < CANDIDATES; i++) {
            final Shape shape = SHAPES[start + i * stride];
            final double distance = Math.abs(shape.open - open) + Math.abs(shape.close - close);
            if (distance < minDistance) {
                minDistance = distance;
                nearest = shape;
            }
        }
        return new RandomWalk(nearest.seed);
    }

    private static int countBelow(double relativeRange) {
        final int index = Arrays.binarySearch(LOG_RANGES, MEAN_LOG_RANGE + relativeRange);
        return index < 0 ? -index - 1 : index;
    }
}
