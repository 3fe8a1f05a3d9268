package io.lockstep.backtest.data;

import io.lockstep.backtest.cell.CandleStep;
import io.lockstep.backtest.cell.TickCandle;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.MarketEvent;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Plays the events of tables. Candles that close together form one step, in their last nanosecond. Before an instrument's first
 * candle, and after a gap, there is a step for the opening price.
 */
final class TablePlayback implements Playback {
    private final EventSource source;
    private final TableEvents events;
    private final Queue<CandleStep> pending = new ArrayDeque<>();

    /** The instruments that have a candle in the step that is being collected. */
    private final List<TableCandles> closing = new ArrayList<>();

    /** A table can have a mark price between the candles that close together. It follows their step. */
    private final Queue<MarketEvent> laterMarks = new ArrayDeque<>();

    private @Nullable MarketEvent mark;
    private @Nullable CandleStep step;

    /** Whether the source's current event has not been played yet. */
    private boolean isAhead;

    private long nowNs;

    TablePlayback(EventSource source, TableEvents events) {
        this.source = source;
        this.events = events;
    }

    @Override
    public boolean next() throws IOException {
        step = pending.poll();
        while (step == null) {
            mark = laterMarks.poll();
            if (mark != null) {
                nowNs = Math.max(nowNs, mark.timeNs());
                return true;
            }
            if (!isAhead && !source.next()) {
                return false;
            }
            isAhead = false;
            final MarketEvent event = source.event();
            if (event.kind() != MarketEvent.Kind.CANDLE) {
                nowNs = Math.max(nowNs, event.timeNs());
                return true;
            }
            step = collect(event);
        }
        nowNs = Math.max(nowNs, step.isOpening() ? step.candles().getFirst().openNs() : step.closeNs() - 1);
        return true;
    }

    /** Reads all candles that close at a time, and returns the first step that they give, if any. */
    private @Nullable CandleStep collect(MarketEvent first) throws IOException {
        final long closeNs = first.timeNs();
        MarketEvent event = first;
        closing.clear();
        do {
            final TableInstrument instrument = events.instrument(event.instrument());
            if (event.kind() == MarketEvent.Kind.MARK) {
                final MarketEvent copy = new MarketEvent();
                event.tell(copy);
                laterMarks.add(copy);
            } else if (instrument != null && instrument.candles().add(event)) {
                closing.add(instrument.candles());
            }
            isAhead = source.next();
            event = isAhead ? source.event() : event;
        } while (isAhead
                && (event.kind() == MarketEvent.Kind.CANDLE || event.kind() == MarketEvent.Kind.MARK)
                && event.timeNs() == closeNs);
        if (closing.isEmpty()) {
            return null;
        }
        final TickCandle[] candles = new TickCandle[closing.size()];
        boolean hasOpenings = false;
        for (int i = 0; i < candles.length; i++) {
            candles[i] = closing.get(i).current();
            hasOpenings |= closing.get(i).isAfterGap();
        }
        final CandleStep closes = new CandleStep(List.of(candles), false);
        if (!hasOpenings) {
            return closes;
        }
        addOpenings();
        pending.add(closes);
        return pending.remove();
    }

    /** Instruments that open at the same time share a step, so that a strategy sees both of its legs open together. */
    private void addOpenings() {
        closing.stream()
                .filter(TableCandles::isAfterGap)
                .map(TableCandles::opening)
                .collect(Collectors.groupingBy(TickCandle::openNs, TreeMap::new, Collectors.toUnmodifiableList()))
                .values()
                .forEach(openings -> pending.add(new CandleStep(openings, true)));
    }

    @Override
    public long timeNs() {
        return nowNs;
    }

    @Override
    public @Nullable CandleStep candles() {
        return step;
    }

    @Override
    public void tell() {
        if (step == null && mark != null) {
            mark.tell(events);
        } else if (step == null) {
            source.tell(events);
        }
    }

    @Override
    public double progress() {
        return source.progress();
    }

    @Override
    public void close() throws IOException {
        try (source) {
            events.close();
        }
    }
}
