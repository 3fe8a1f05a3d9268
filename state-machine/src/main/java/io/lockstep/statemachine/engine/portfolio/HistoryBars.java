package io.lockstep.statemachine.engine.portfolio;

/** Consecutive bars from a history input, oldest first. Valid during the call only. */
public interface HistoryBars {
    int strategyId();

    int shardId();

    long lengthNs();

    /** The opening time of the newest bar. */
    long lastOpenNs();

    int count();

    /** @param field one of {@link BarSeries#OPEN} to {@link BarSeries#VOLUME} */
    long value(int index, int field);
}
