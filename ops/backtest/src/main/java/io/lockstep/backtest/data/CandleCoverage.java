package io.lockstep.backtest.data;

import io.lockstep.backtest.cell.TickCandle;
import java.util.Arrays;

/** The coverage of one instrument's candles by finer data, for each candle interval in the files. */
final class CandleCoverage {
    /** The price range since the previous candle of one length. */
    static final class Range {
        private final long lengthNs;
        private long high;
        private long low = Long.MAX_VALUE;

        private Range(long lengthNs) {
            this.lengthNs = lengthNs;
        }

        long high() {
            return high;
        }

        long low() {
            return low;
        }

        void clear() {
            high = 0;
            low = Long.MAX_VALUE;
        }
    }

    /** The first covers all data so far. */
    private Range[] ranges = {new Range(0)};

    void add(long lowTicks, long highTicks) {
        for (final Range range : ranges) {
            range.low = Math.min(range.low, lowTicks);
            range.high = Math.max(range.high, highTicks);
        }
    }

    Range sincePrevious(long lengthNs) {
        for (int i = 1; i < ranges.length; i++) {
            final Range range = ranges[i];
            if (Math.abs(range.lengthNs - lengthNs) <= TickCandle.lengthToleranceNs(lengthNs)) {
                return range;
            }
        }
        final Range range = new Range(lengthNs);
        range.low = ranges[0].low;
        range.high = ranges[0].high;
        ranges = Arrays.copyOf(ranges, ranges.length + 1);
        ranges[ranges.length - 1] = range;
        return range;
    }
}
