package io.lockstep.archivetools.why;

import io.lockstep.archivetools.history.DecodingWatcher;
import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.history.Watcher;
import io.lockstep.archivetools.print.ShardFilter;
import io.lockstep.archivetools.why.Holding.Change;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.Fill;
import io.lockstep.events.PositionUpdated;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the changes of a shard's position since it was last flat. */
final class Holdings implements EventListener {
    private static final int MAX_CHANGES = 200;

    private final int shardId;
    private final Deque<Change> changes = new ArrayDeque<>();
    private @Nullable EventContext context;
    private @Nullable Playhead playhead;
    private String fillText = "";
    private long omitted;
    private boolean isFlat;

    private Holdings(int shardId) {
        this.shardId = shardId;
    }

    /** @throws IllegalArgumentException if the log has no such shard */
    static Holding find(History history, String shard) throws IOException {
        final Playhead end = history.at(history.end(), new Watcher() {});
        final int id = ShardFilter.resolve(shard, end.state());
        return new Holdings(id).collect(history, end.names().shard(id));
    }

    private Holding collect(History history, String name) throws IOException {
        playhead = history.before(0, new DecodingWatcher(this));
        playhead.moveTo(history.end());
        final String held = changes.isEmpty()
                ? name + " has never had a position"
                : changes.getLast().position();
        return new Holding(name, held, List.copyOf(changes), omitted);
    }

    @Override
    public Set<EventKind> kinds() {
        return Set.of(EventKind.FILL, EventKind.POSITION_UPDATED);
    }

    @Override
    public void onStart(EventContext started) {
        context = started;
    }

    @Override
    public void onEntryStart(long position, long timeNs) {
        fillText = "";
    }

    @Override
    public void onEvent(Event event) {
        final EventContext source = Objects.requireNonNull(context);
        if (event instanceof Fill fill && fill.shard().id() == shardId) {
            fillText = source.outputText();
        } else if (event instanceof PositionUpdated position && position.shard().id() == shardId) {
            final String cause =
                    fillText.isEmpty() ? Objects.requireNonNull(playhead).line().text() : fillText;
            final String unit = Quantities.unit(source.state().shards().find(shardId));
            final String coins = unit == null
                    ? ""
                    : ", size " + Quantities.text(position.quantity().toPlainString(), unit);
            add(new Change(event.position(), event.timeNs(), cause, source.outputText() + coins));
            isFlat = position.quantity().signum() == 0;
        }
    }

    private void add(Change change) {
        if (isFlat) {
            changes.clear();
            omitted = 0;
        }
        changes.add(change);
        if (changes.size() > MAX_CHANGES) {
            changes.removeFirst();
            omitted++;
        }
    }
}
