package io.lockstep.history.pairs;

import java.io.IOException;
import java.util.List;

/** A pair that can be traded at the time of a selection, with the data up to that time. */
public interface Candidate {
    record Bar(long openMs, double open, double high, double low, double close, double quoteVolume) {
        /** Estimates the volume in the quote asset from the typical price, because candle files lack it. */
        public static Bar of(long openMs, double open, double high, double low, double close, double baseVolume) {
            return new Bar(openMs, open, high, low, close, baseVolume * (high + low + close) / 3);
        }
    }

    Ticker ticker();

    /**
     * The closed bars among the last {@code count} periods, oldest first.
     *
     * @param lengthMs an hour or a day
     */
    List<Bar> bars(long lengthMs, int count) throws IOException;

    /** Whether it was listed before its data begins, so that its age is not known. */
    default boolean predatesData() {
        return false;
    }

    default String name() {
        return ticker().name();
    }
}
