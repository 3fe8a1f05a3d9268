package io.lockstep.cell.demo;

import io.lockstep.statemachine.engine.RejectReason;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Reports rejected orders as they happen: the first of each reason at once, and then whenever its count has doubled, at most every five
 * seconds.
 */
final class RejectionReporter {
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(5);

    private record Reported(long count, long atNs) {}

    private final Consumer<String> events;
    private final Map<String, Reported> reported = new HashMap<>();

    RejectionReporter(Consumer<String> events) {
        this.events = events;
    }

    /** @param totals by the name of the reason */
    void update(Map<String, Long> totals, long nowNs) {
        new TreeMap<>(totals).forEach((reason, count) -> {
            final Reported last = reported.get(reason);
            if (last == null || (count >= 2 * last.count() && nowNs - last.atNs() >= PAUSE_NS)) {
                reported.put(reason, new Reported(count, nowNs));
                events.accept("order rejected: " + reason + ", "
                        + RejectReason.valueOf(reason).meaning() + " (" + count + " so far)");
            }
        });
    }
}
