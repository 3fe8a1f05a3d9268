package io.lockstep.events.pnl;

import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sums the changes that {@link PnlTracker} reports by day, strategy and shard.
 *
 * <p>If the stream does not begin with the log, earlier PnL counts for the previous day. A position that no portfolio strategy owns
 * then counts as manual until the shard's next fill.
 */
public final class PnlAttribution implements EventListener {
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    /** One bucket of a day. */
    public record Row(String strategy, String shard, int account, String asset, Pnl pnl) {}

    /** The state with which a stream continues after an entry, besides its daily rows. */
    public record State(long day, long startNs, PnlTracker.State tracker) {}

    private final NavigableMap<Long, Map<PnlKey, Pnl>> byDay = new TreeMap<>();
    private final Map<String, Pnl> byAsset = new TreeMap<>();
    private final PnlTracker tracker = new PnlTracker(into(this::add));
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
        byDay.clear();
        byAsset.clear();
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

    private void add(PnlKey key, Pnl change) {
        byDay.computeIfAbsent(key.day().toEpochDay(), _ -> new HashMap<>()).merge(key, change, Pnl::plus);
        byAsset.merge(key.asset(), change, Pnl::plus);
    }

    private PnlTracker.Sink into(BiConsumer<PnlKey, Pnl> sums) {
        return (shard, strategy, asset, change) -> {
            final String name = Objects.requireNonNull(context).names().shard(shard.shardId());
            sums.accept(new PnlKey(today(), strategy, name, shard.account().accountId(), asset), change);
        };
    }

    /** All PnL so far, with open positions at the current mid prices. To be called between two entries, or after the stream. */
    public Map<PnlKey, Pnl> totals() {
        return totalsSince(LocalDate.MIN);
    }

    /** Like {@link #totals}, for a day that is not after today, and the days after it. */
    public Map<PnlKey, Pnl> totalsSince(LocalDate first) {
        final Map<PnlKey, Pnl> totals = new HashMap<>();
        byDay.tailMap(first.toEpochDay()).values().forEach(totals::putAll);
        tracker.preview(into((key, change) -> totals.merge(key, change, Pnl::plus)));
        return totals;
    }

    /** The sums of {@link #totals}, in a time that does not depend on the number of days. */
    public Map<String, Pnl> totalsByAsset() {
        final Map<String, Pnl> totals = new TreeMap<>(byAsset);
        tracker.preview((_, _, asset, change) -> totals.merge(asset, change, Pnl::plus));
        return totals;
    }

    public State state() {
        return new State(day, startNs, tracker.save());
    }

    /** The rows from an epoch day on, without the price moves that {@link #totals} adds. */
    public Map<Long, List<Row>> rowsSince(long firstDay) {
        final Map<Long, List<Row>> rows = new TreeMap<>();
        byDay.tailMap(firstDay)
                .forEach((each, sums) -> sums.forEach((key, pnl) -> rows.computeIfAbsent(each, _ -> new ArrayList<>())
                        .add(new Row(key.strategy(), key.shard(), key.account(), key.asset(), pnl))));
        return rows;
    }

    /** Replaces all sums. The stream must be at the entry after which the state was taken. */
    public void restore(State state, Map<Long, List<Row>> rows) {
        byDay.clear();
        byAsset.clear();
        rows.forEach((each, ofDay) -> {
            final LocalDate date = LocalDate.ofEpochDay(each);
            for (final Row row : ofDay) {
                add(
                        new PnlKey(date, row.strategy.intern(), row.shard.intern(), row.account, row.asset.intern()),
                        row.pnl);
            }
        });
        day = state.day;
        startNs = state.startNs;
        tracker.restore(state.tracker);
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
