package io.lockstep.archivetools.profit;

import io.lockstep.archivetools.history.FileEventStream;
import io.lockstep.archivetools.history.History;
import io.lockstep.codecs.DisplayNames;
import io.lockstep.codecs.Release;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.pnl.Pnl;
import io.lockstep.events.pnl.PnlAttribution;
import io.lockstep.events.pnl.PnlKey;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.EventStream;
import io.lockstep.events.stream.EventStreamException;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Attributes the PnL of a whole log. It replays only what follows the sums in a {@link PnlCache}. */
final class PnlReplay implements EventListener {
    private final PnlAttribution attribution = new PnlAttribution();
    private final PnlCache.@Nullable Sums earlier;
    private @Nullable EventContext context;
    private long firstNs;
    private long lastNs;
    private long entryNs;

    private PnlReplay(History history, PnlCache.@Nullable Sums earlier) throws IOException {
        this.earlier = earlier;
        try (EventStream stream =
                new FileEventStream(history, earlier == null ? StreamStart.BEGINNING : earlier.start())) {
            stream.run(attribution.and(this));
        }
    }

    static PnlReplay of(History history) throws IOException {
        final PnlCache cache = PnlCache.of(history.archive());
        final PnlReplay continued = continued(history, cache.read());
        final PnlReplay replay = continued == null ? new PnlReplay(history, null) : continued;
        replay.saveTo(cache);
        return replay;
    }

    /** Null if the sums belong to another log, or to one from before a restore. */
    private static @Nullable PnlReplay continued(History history, PnlCache.@Nullable Sums sums) throws IOException {
        try {
            final PnlReplay replay = sums == null ? null : new PnlReplay(history, sums);
            return replay == null || replay.context == null ? null : replay;
        } catch (EventStreamException _) {
            return null;
        }
    }

    DisplayNames names() {
        return context == null ? DisplayNames.NONE : context.names().forDisplay();
    }

    /** A log without a cell identity cannot be recognised again. */
    private void saveTo(PnlCache cache) {
        if (context == null || context.cell().isEmpty() || entryNs == 0) {
            return;
        }
        try {
            cache.write(new PnlCache.Sums(
                    Release.VERSION,
                    context.cell(),
                    context.position(),
                    entryNs,
                    firstNs,
                    lastNs,
                    attribution.state(),
                    attribution.rowsSince(Long.MIN_VALUE)));
        } catch (IOException _) {
            // Without a writable cache, each run replays the whole log.
        }
    }

    Map<PnlKey, Pnl> totals() {
        return attribution.totals();
    }

    /** The shards whose open positions are valued by the other leg of a hedged position. */
    List<String> estimatedShards() {
        if (context == null) {
            return List.of();
        }
        final Slots<Shard> shards = context.state().shards();
        return IntStream.range(0, shards.end())
                .filter(id -> shards.find(id) != null
                        && shards.get(id).position().units() != 0
                        && shards.get(id).book().isEstimated())
                .mapToObj(context.names()::shard)
                .toList();
    }

    /** The time of the log's first entry. */
    long firstNs() {
        return firstNs;
    }

    long lastNs() {
        return lastNs;
    }

    @Override
    public Set<EventKind> kinds() {
        return Set.of();
    }

    @Override
    public void onEvent(Event event) {}

    @Override
    public void onStart(EventContext started) {
        context = started;
        if (earlier != null) {
            attribution.restore(earlier.state(), earlier.rows());
            firstNs = earlier.firstNs();
            lastNs = earlier.lastNs();
        }
    }

    @Override
    public void onGap(long from, long to) {
        throw new IllegalArgumentException("the log begins at position " + to
                + ", but PnL by day needs the whole log: pass a member's directory with its cold storage");
    }

    @Override
    public void onEntryStart(long position, long timeNs) {
        firstNs = firstNs == 0 ? timeNs : firstNs;
        lastNs = Math.max(lastNs, timeNs);
        entryNs = timeNs;
    }
}
