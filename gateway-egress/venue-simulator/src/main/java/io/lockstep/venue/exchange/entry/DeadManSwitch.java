package io.lockstep.venue.exchange.entry;

import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.service.Outcome;
import io.lockstep.venue.exchange.service.RequestPipeline;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Cancels an account's orders on a symbol when its countdown expires without being renewed or stopped. Countdowns are not in
 * the ledger, so a restart clears them.
 */
final class DeadManSwitch {
    private final RequestPipeline path;
    private final OrderChanges changes;
    private final Map<Holding, Long> numbers = new HashMap<>();
    private long number;

    DeadManSwitch(RequestPipeline path, OrderChanges changes) {
        this.path = path;
        this.changes = changes;
    }

    /** @param countdownMs 0 stops it */
    Outcome set(Holding holding, long countdownMs, Runnable onExpiry) {
        final long mine = ++number;
        numbers.remove(holding);
        if (countdownMs > 0) {
            numbers.put(holding, mine);
            path.later(TimeUnit.MILLISECONDS.toNanos(countdownMs), () -> end(holding, mine, onExpiry));
        }
        return new Outcome.Countdown(holding.listing(), countdownMs);
    }

    private void end(Holding holding, long mine, Runnable onExpiry) {
        if (numbers.remove(holding, mine)) {
            changes.cancelAll(holding);
            onExpiry.run();
            path.commit();
        }
    }
}
