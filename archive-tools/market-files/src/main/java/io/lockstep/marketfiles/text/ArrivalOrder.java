package io.lockstep.marketfiles.text;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Keeps order book updates in their order of arrival. Exchange timestamps can go back between two updates, and sorting by them would
 * bring back a level that the later update removed. So such an update gets the time of its predecessor, and a stable sort leaves it
 * in place.
 */
final class ArrivalOrder {
    /** Without arrival times, a longer step back is taken for files that were concatenated in the wrong order. */
    private static final long MAX_STEP_BACK_NS = TimeUnit.MINUTES.toNanos(1);

    private final long[] timesNs;
    private final long[] arrivalsNs;

    ArrivalOrder(int instruments) {
        timesNs = new long[instruments];
        arrivalsNs = new long[instruments];
        Arrays.fill(timesNs, Long.MIN_VALUE);
        Arrays.fill(arrivalsNs, Long.MIN_VALUE);
    }

    /**
     * The time at which an update is played.
     *
     * @param arrivalNs {@link TimeText#NONE} if the table has no arrival times
     */
    long timeNs(int instrument, long exchangeNs, long arrivalNs) {
        final boolean arrivedLater = arrivalNs == TimeText.NONE
                ? timesNs[instrument] <= exchangeNs + MAX_STEP_BACK_NS
                : arrivalsNs[instrument] <= arrivalNs + MAX_STEP_BACK_NS;
        timesNs[instrument] = arrivedLater ? Math.max(timesNs[instrument], exchangeNs) : exchangeNs;
        arrivalsNs[instrument] = arrivalNs;
        return timesNs[instrument];
    }
}
