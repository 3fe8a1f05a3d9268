package io.lockstep.edge.people;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Delays sign-in after five wrong passwords, twice as long after each further one. An hour without a failure resets the count. */
final class LoginThrottle {
    private static final int FREE_FAILURES = 5;
    private static final long FIRST_SECONDS = 8;
    private static final int MAX_DOUBLINGS = 7;
    private static final long RESET_NS = TimeUnit.HOURS.toNanos(1);
    private static final int MAX_ENTRIES = 10_000;

    private record Failed(int times, long atNs) {}

    private final LongSupplier clock;
    /** In the order of the last failure. */
    private final LinkedHashMap<String, Failed> failures = new LinkedHashMap<>();

    /** @param clock in nanoseconds */
    LoginThrottle(LongSupplier clock) {
        this.clock = clock;
    }

    /** The remaining delay of a user or address; 0 if there is none. */
    synchronized long secondsToWait(String who) {
        final Failed failed = failures.get(who);
        if (failed == null || failed.times() < FREE_FAILURES) {
            return 0;
        }
        final long waitNs =
                TimeUnit.SECONDS.toNanos(FIRST_SECONDS << Math.min(MAX_DOUBLINGS, failed.times() - FREE_FAILURES));
        final long leftNs = waitNs - (clock.getAsLong() - failed.atNs());
        return leftNs <= 0 ? 0 : TimeUnit.NANOSECONDS.toSeconds(leftNs) + 1;
    }

    synchronized void failed(String who) {

        final long nowNs = clock.getAsLong();
        final Failed before = failures.get(who);
        final int times = before == null || nowNs - before.atNs() > RESET_NS ? 0 : before.times();
        failures.putLast(who, new Failed(times + 1, nowNs));
        if (failures.size() > MAX_ENTRIES) {
            evictOne();
        }
    }

    /** Evicts the oldest of the entries with the fewest failures, so that a flood of new names cannot lift a lock. */
    private void evictOne() {
        failures.sequencedEntrySet().stream()
                .limit(MAX_ENTRIES)
                .min(Comparator.comparingInt(each -> each.getValue().times()))
                .ifPresent(each -> failures.remove(each.getKey()));
    }

    synchronized void succeeded(String who) {
        failures.remove(who);
    }
}
