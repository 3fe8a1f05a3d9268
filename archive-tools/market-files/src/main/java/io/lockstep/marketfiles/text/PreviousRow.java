package io.lockstep.marketfiles.text;

/** The values of an instrument's earlier rows on which the meaning of its next row depends. */
final class PreviousRow {
    long bid;
    long ask;
    long fundingRatePpb;

    private final int direction;
    /** Ticks can share a time, but candles and funding payments cannot. */
    private final int minStepNs;

    private long boundNs;

    PreviousRow(Layout layout) {
        direction = layout.times().isNewestFirst() ? -1 : 1;
        minStepNs = layout.kind() == TableKind.CANDLES || layout.kind() == TableKind.FUNDING ? 1 : 0;
        boundNs = direction > 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
    }

    /** Places the time that was just parsed after the previous row, if it is in the hour that a local clock repeats. */
    long nextTimeNs(TimeText times, long parsedNs) {
        final long timeNs = times.resolve(parsedNs, boundNs, direction);
        boundNs = timeNs + (long) direction * minStepNs;
        return timeNs;
    }
}
