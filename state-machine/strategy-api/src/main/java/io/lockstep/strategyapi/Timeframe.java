package io.lockstep.strategyapi;

import java.time.Duration;

/** A bar length that a strategy has declared. Compare time frames with {@code ==}. */
public interface Timeframe {
    /** {@return the length of one bar} */
    Duration length();

    /** {@return the number of closed bars that an instrument needs before it is traded} */
    int warmup();
}
