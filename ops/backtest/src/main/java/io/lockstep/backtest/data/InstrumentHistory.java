package io.lockstep.backtest.data;

import io.lockstep.history.cache.Candles;
import io.lockstep.marketfiles.events.EventText;
import io.lockstep.marketfiles.events.MarketEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Follows one instrument through the data: rejects events from after its delisting, and reports what is missing in the tested period. */
final class InstrumentHistory {
    private static final long MS_NS = 1_000_000;
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    /** Longer than a long weekend. */
    private static final long DELISTED_NS = 4 * DAY_NS;

    /** A price that resumes this many times higher or lower after a day without trades is taken for another asset's. */
    private static final double BREAK_RATIO = 5;

    private final String label;
    private final long fromNs;
    private final long toNs;
    private final Defect gaps = new Defect("gaps in the candles of %s, during which no stop can trigger");
    private final Defect offGrid = new Defect(
            "candles of %s that are not aligned to UTC (weeks to Monday), and count toward the bar in which they close");
    private final Defect dead =
            new Defect("skipped flat candles of %s after four days without volume, as of a delisted instrument");
    private final Defect unpriced = new Defect("skipped funding payments of %s at times without prices");
    private long pricedNs;
    private long tradedNs;
    private long candleNs;
    private long lastPrice;
    private long breakNs;
    private boolean hasVolumes;

    private final class Defect {
        private final String format;
        private long count;
        private long firstNs;

        private Defect(String format) {
            this.format = format;
        }

        private void add(long beginNs, long endNs) {
            if (endNs > fromNs && beginNs < toNs && count++ == 0) {
                firstNs = beginNs;
            }
        }

        private String text() {
            return format.formatted(label) + ": " + count + ", the first at " + EventText.time(firstNs);
        }
    }

    InstrumentHistory(String label, long fromNs, long toNs) {
        this.label = label;
        this.fromNs = fromNs;
        this.toNs = toNs;
    }

    /** Returns whether the event is to be played. */
    boolean accept(MarketEvent event) {
        if (breakNs != 0) {
            return false;
        }
        return switch (event.kind()) {
            case FUNDING -> acceptFunding(event.timeNs());
            case CANDLE -> acceptCandle(event);
            case TRADE -> acceptTraded(event.timeNs(), event.timeNs(), event.value(1), event.value(1));
            case QUOTE, DEPTH, MARK -> {
                pricedNs = event.timeNs();
                yield true;
            }
        };
    }

    private boolean acceptFunding(long timeNs) {
        if (isStale(timeNs)) {
            unpriced.add(timeNs, timeNs);
            return false;
        }
        return true;
    }

    private boolean isStale(long timeNs) {
        return pricedNs != 0 && timeNs - pricedNs > DAY_NS + 2 * candleNs;
    }

    private boolean acceptCandle(MarketEvent candle) {
        final long openNs = candle.openTimeNs();
        final long closeNs = candle.timeNs();
        final long lengthNs = closeNs - openNs;
        final boolean isIdle =
                hasVolumes && candle.volume() == 0 && candle.high() == candle.low() && candle.close() == lastPrice;
        if (isIdle && openNs - tradedNs >= DELISTED_NS) {
            dead.add(openNs, closeNs);
            return false;
        }
        hasVolumes |= candle.volume() > 0;
        candleNs = Math.max(candleNs, lengthNs);
        if (pricedNs != 0 && openNs - pricedNs >= candleNs - candleNs / 8) { // days and months vary in length
            gaps.add(pricedNs, openNs);
        }
        if (isOffGrid(openNs / MS_NS, lengthNs / MS_NS)) {
            offGrid.add(openNs, closeNs);
        }
        if (isIdle) {
            pricedNs = closeNs;
            return true;
        }
        return acceptTraded(openNs, closeNs, candle.open(), candle.close());
    }

    /** Calendar months, and candles that an outage has cut short, have no grid. */
    private static boolean isOffGrid(long openMs, long lengthMs) {
        final long dayMs = DAY_NS / MS_NS;
        final boolean hasGrid =
                lengthMs > 0 && (dayMs % lengthMs == 0 || (lengthMs % dayMs == 0 && lengthMs < 28 * dayMs));
        return hasGrid && Candles.floor(openMs, lengthMs) != openMs;
    }

    private boolean acceptTraded(long beginNs, long endNs, long first, long last) {
        if (lastPrice > 0
                && beginNs - tradedNs >= DAY_NS
                && tradedNs >= fromNs
                && beginNs < toNs
                && (first >= BREAK_RATIO * lastPrice || lastPrice >= BREAK_RATIO * first)) {
            breakNs = beginNs;
            return false;
        }
        tradedNs = endNs;
        lastPrice = last;
        pricedNs = endNs;
        return true;
    }

    /** @param endNs the time of the last price of all instruments */
    List<String> warnings(long endNs) {
        final List<String> warnings = new ArrayList<>();
        final String frozen = "a position in it ends at its last price";
        if (breakNs != 0) {
            warnings.add(label + " resumes at " + EventText.time(breakNs)
                    + " with an unrelated price, as a reused ticker does. Its later data is skipped, and " + frozen
                    + ". Test the later period with --from");
        } else if (isStale(Math.min(endNs, toNs))) {
            warnings.add("the prices of " + label + " end early, at " + EventText.time(pricedNs) + ": " + frozen);
        }
        Stream.of(gaps, offGrid, dead, unpriced)
                .filter(defect -> defect.count > 0)
                .forEach(defect -> warnings.add(defect.text()));
        return warnings;
    }
}
