package io.lockstep.events.pnl;

import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sums the changes that {@link PnlTracker} reports by day, strategy and shard.
 *
 * <p>If the stream does not begin with the log, earlier PnL counts for the previous day. A position that no portfolio strategy owns
 * then counts as manual until the shard's next fill.
 */
public final class PnlAttribution implements EventListener {
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    private final Map<PnlKey, Pnl> attributed = new HashMap<>();

    private final PnlTracker tracker = new PnlTracker(into(attributed));
    private @Nullable EventContext context;
    private long day;
    private long startNs;

    @Override
    public Set<EventKind> kinds() {
        return tracker.kinds();
    }

    @Override
    public void onStart(EventContext started) {
        context = started;
        attributed.clear();
        startNs = started.state().clock().nowNs();
        day = startNs / DAY_NS - 1;
        tracker.onStart(started);
        day++;
    }

    /** At midnight, open positions are valued at the last prices of the day that ends. */
    @Override
    public void onEntryStart(long position, long timeNs) {
        if (timeNs >= (day + 1) * DAY_NS) {
            tracker.revalue();
            day = timeNs / DAY_NS;
        }
    }

    @Override
    public void onEvent(Event event) {
        tracker.onEvent(event);
    }

    private PnlTracker.Sink into(Map<PnlKey, Pnl> sums) {
        return (shard, strategy, asset, change) -> {
            final String name = Objects.requireNonNull(context).names().shard(shard.shardId());
            sums.merge(new PnlKey(today(), strategy, name, shard.account().accountId(), asset), change, Pnl::plus);
        };
    }

    /** All PnL so far, with open positions at the current mid prices. To be called between two entries, or after the stream. */
    public Map<PnlKey, Pnl> totals() {
        final Map<PnlKey, Pnl> totals = new HashMap<>(attributed);
        tracker.preview(into(totals));
        return totals;
    }

    /** The log's current day, in UTC. */
    public LocalDate today() {
        return LocalDate.ofEpochDay(day);
    }

    /** The time at which the stream began, if that was today and today's PnL is therefore partial; otherwise 0. */
    public long todaySinceNs() {
        return startNs / DAY_NS == day ? startNs : 0;
    }
}
