package io.lockstep.clusternode.maintenance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Predicts when a disk will be full. It takes the median rate of five equal spans of the last five days, so that a single event, such as
 * a copied file or an enlarged volume, does not count as a trend. Thread-safe.
 */
public final class DiskForecast {
    private static final int SPANS = 5;
    private static final int WARNING_DAYS = 30;
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final long SAMPLE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    /** An earlier forecast is shown, but is too uncertain for an alert. */
    private static final long RELIABLE_AFTER_NS = TimeUnit.HOURS.toNanos(1);

    private record Sample(long timeNs, long bytes) {}

    private final List<Sample> samples = new ArrayList<>();
    private @Nullable Double daysLeft;
    private boolean fillsSoon;

    /**
     * @param spareBytes the free space above the threshold that restricts trading
     * @param reclaimableBytes the space that pending compression will free, whose rise and fall is no trend
     */
    synchronized void sample(long nowNs, long spareBytes, long reclaimableBytes) {
        if (!samples.isEmpty() && nowNs - samples.getLast().timeNs < SAMPLE_INTERVAL_NS) {
            return;
        }
        samples.add(new Sample(nowNs, spareBytes + reclaimableBytes));
        if (nowNs - samples.getFirst().timeNs > SPANS * DAY_NS) {
            samples.removeFirst();
        }
        final double bytesPerDay = samples.size() > SPANS ? medianBytesPerDay() : 0;
        daysLeft = bytesPerDay > 0 ? Math.floor(10.0 * Math.max(0, spareBytes) / bytesPerDay) / 10 : null;
        // The alert ends at a higher threshold, so that it does not flap.
        fillsSoon = daysLeft != null
                && daysLeft < (fillsSoon ? 1.5 : 1) * WARNING_DAYS
                && nowNs - samples.getFirst().timeNs >= RELIABLE_AFTER_NS;
    }

    private double medianBytesPerDay() {
        final double[] rates = new double[SPANS];
        for (int span = 0; span < SPANS; span++) {
            final Sample from = samples.get((samples.size() - 1) * span / SPANS);
            final Sample to = samples.get((samples.size() - 1) * (span + 1) / SPANS);
            rates[span] = (double) (from.bytes - to.bytes) * DAY_NS / (to.timeNs - from.timeNs);
        }
        Arrays.sort(rates);
        return rates[SPANS / 2];
    }

    /** Null in the first minute, and while the free space does not shrink. */
    public synchronized @Nullable Double daysLeft() {
        return daysLeft;
    }

    public synchronized boolean fillsSoon() {
        return fillsSoon;
    }

    /** Empty unless {@link #fillsSoon}. */
    public synchronized String warning() {
        return fillsSoon
                ? "the disk will be full in about " + daysLeft
                        + " days: enlarge it, or set retain.cold-dir or retain.delete"
                : "";
    }
}
