package io.lockstep.archivetools.statement;

import io.lockstep.archivetools.history.DecodingWatcher;
import io.lockstep.archivetools.history.History;
import io.lockstep.archivetools.history.Playhead;
import io.lockstep.archivetools.range.LogRange;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.pnl.Pnl;
import io.lockstep.events.pnl.PnlTracker;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import io.lockstep.statemachine.engine.Shard;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Produces a statement by replaying the log, from a snapshot before its period. */
public final class StatementReader implements EventListener {
    private final Selection selection;
    private final Consumer<String> fillCsv;
    private final PnlTracker tracker = new PnlTracker(this::onChange);
    private @Nullable EventContext context;
    private @Nullable PeriodRecorder recorder;
    private boolean isInPeriod;

    private StatementReader(Selection selection, Consumer<String> fillCsv) {
        this.selection = selection;
        this.fillCsv = fillCsv;
    }

    /**
     * @param fillCsv receives the CSV lines of all fills, of which the statement keeps only the first
     * @throws IllegalArgumentException if the period is empty, or the selection does not exist in it
     */
    public static Statement read(History history, LogRange period, Selection selection, Consumer<String> fillCsv)
            throws IOException {
        long target = period.from();
        long previousStart = Long.MAX_VALUE;
        while (true) {
            final StatementReader reader = new StatementReader(selection, fillCsv);
            final Playhead playhead = history.before(target, new DecodingWatcher(reader));
            final long start = playhead.position();
            playhead.moveTo(period.from());
            final boolean isEarliest = start == 0 || start >= previousStart || start > target;
            if (isEarliest || !reader.tracker.hasUnknownTrader()) {
                final boolean isIncomplete = start > period.from() || reader.tracker.hasUnknownTrader();
                reader.isInPeriod = true;
                playhead.moveTo(period.to());
                return reader.finish(isIncomplete ? start : 0);
            }
            // Go back, twice as far each time, to the fills that opened the positions.
            previousStart = start;
            target = Math.max(0, start - Math.max(1, period.from() - start));
        }
    }

    /** @param start where the available log begins, if the statement needs more; otherwise 0 */
    private Statement finish(long start) {
        if (recorder == null) {
            throw new IllegalArgumentException(
                    "the log has no entries in this period: its start must precede its end, and both must overlap the log");
        }
        return recorder.finish(
                start > 0
                        ? List.of("the log before position " + start
                                + " is not available. Positions from before then count as"
                                + " manual until their next fill, unless a portfolio strategy owns them")
                        : List.of());
    }

    @Override
    public Set<EventKind> kinds() {
        return EnumSet.of(EventKind.FILL, EventKind.POSITION_UPDATED, EventKind.ATTEMPT_SENT, EventKind.POSTING);
    }

    @Override
    public void onStart(EventContext started) {
        context = started;
        tracker.onStart(started);
    }

    @Override
    public void onEntryStart(long position, long timeNs) {
        if (recorder != null) {
            recorder.onEntryStart(timeNs);
        } else if (isInPeriod) {
            tracker.revalue();
            recorder = new PeriodRecorder(Objects.requireNonNull(context).state(), tracker, selection, timeNs, fillCsv);
        }
    }

    @Override
    public void onEvent(Event event) {
        tracker.onEvent(event);
        if (recorder != null) {
            recorder.onEvent(event);
        }
    }

    private void onChange(Shard shard, String strategy, String asset, Pnl change) {
        if (recorder != null) {
            recorder.onChange(shard, strategy, asset, change);
        }
    }
}
