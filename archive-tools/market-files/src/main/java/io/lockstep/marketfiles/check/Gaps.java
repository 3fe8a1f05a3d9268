package io.lockstep.marketfiles.check;

import io.lockstep.marketfiles.events.EventText;
import java.util.Map;
import java.util.TreeMap;

/**
 * Times without data. Those of one length that come again and again are a market's closing hours: its nights and weekends.
 */
final class Gaps {
    private static final int CLOSING_HOURS = 5;

    /** More lengths than this are not told apart: such data has no pattern. */
    private static final int LENGTHS_MAX = 1_000;

    private static final class Gap {
        private long count;
        private long firstBeginNs;
    }

    /** By their length. */
    private final Map<Long, Gap> gaps = new TreeMap<>();

    /** The gaps whose lengths did not fit into the map. */
    private long otherCount;

    private long otherLongestNs;
    private long otherBeginNs;

    void add(long beginNs, long endNs) {
        final long lengthNs = endNs - beginNs;
        if (gaps.size() < LENGTHS_MAX || gaps.containsKey(lengthNs)) {
            final Gap gap = gaps.computeIfAbsent(lengthNs, _ -> new Gap());
            gap.firstBeginNs = gap.count++ == 0 ? beginNs : gap.firstBeginNs;
            return;
        }
        otherCount++;
        if (lengthNs > otherLongestNs) {
            otherLongestNs = lengthNs;
            otherBeginNs = beginNs;
        }
    }

    long count() {
        return otherCount
                + gaps.values().stream()
                        .filter(gap -> gap.count < CLOSING_HOURS)
                        .mapToLong(gap -> gap.count)
                        .sum();
    }

    /** The longest one. */
    String text() {
        long longestNs = otherLongestNs;
        long beginNs = otherBeginNs;
        for (final Map.Entry<Long, Gap> entry : gaps.entrySet()) {
            if (entry.getValue().count < CLOSING_HOURS && entry.getKey() > longestNs) {
                longestNs = entry.getKey();
                beginNs = entry.getValue().firstBeginNs;
            }
        }
        return longestNs == 0
                ? "none"
                : "the longest " + EventText.length(longestNs) + " from " + EventText.time(beginNs);
    }
}
