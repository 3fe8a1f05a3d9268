package io.lockstep.backtest.data;

import java.util.ArrayList;
import java.util.List;

/** What finer data has already shown of one instrument's price, for each length of candle that the files contain. */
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

    /** Candles of calendar months, or of days with a change to summer time, differ in length by less than this factor. */
    private static final double SAME_LENGTH = 1.25;

    /** The first covers all data so far. */
    private final List<Range> ranges = new ArrayList<>(List.of(new Range(0)));

    void add(long lowTicks, long highTicks) {
        for (int i = 0; i < ranges.size(); i++) {
            final Range range = ranges.get(i);
            range.low = Math.min(range.low, lowTicks);
            range.high = Math.max(range.high, highTicks);
        }
    }

    Range sincePrevious(long lengthNs) {
        for (int i = 1; i < ranges.size(); i++) {
            final Range range = ranges.get(i);
            if (range.lengthNs < lengthNs * SAME_LENGTH && lengthNs < range.lengthNs * SAME_LENGTH) {
                return range;
            }
        }
        final Range range = new Range(lengthNs);
        range.low = ranges.getFirst().low;
        range.high = ranges.getFirst().high;
        ranges.add(range);
        return range;
    }
}
