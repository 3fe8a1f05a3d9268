package io.lockstep.marketfiles.order;

import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.EventText;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Puts the events of a file into the order of time.
 *
 * <p>It looks at the first {@link Chunk}. If that is all, it is sorted. If more follows and the chunk is in order, the rest is
 * expected to be so too, and passes through. If it is not, newest first say, everything is sorted in a temporary file.
 */
public final class OrderedSource implements EventSource {
    /** An event that is later in the file by no more than this is told at the time of the one before it. */
    private static final long JITTER_NS = TimeUnit.SECONDS.toNanos(1);

    private final EventSource file;
    private final Supplier<String> place;
    private final boolean isSorted;

    /** What is told when the chunk has ended. */
    private EventSource rest;

    /** Null before the first event, and when all of it was told. */
    private @Nullable Chunk chunk;

    private int nextInChunk;
    private MarketEvent event;
    private long lastNs = Long.MIN_VALUE + JITTER_NS;
    private boolean isNew = true;

    /**
     * @param place where the file is being read, for messages
     * @param isSorted whether all of it is sorted, even if it begins in order
     */
    public OrderedSource(EventSource file, Supplier<String> place, boolean isSorted) {
        this.file = file;
        this.place = place;
        this.isSorted = isSorted;
        this.rest = file;
        this.event = file.event();
    }

    @Override
    public List<SourceInstrument> instruments() {
        return file.instruments();
    }

    @Override
    public List<String> remarks() {
        final List<String> remarks = new ArrayList<>(file.remarks());
        if (rest instanceof SortedFile sorted) {
            remarks.addAll(sorted.remarks());
        }
        return remarks;
    }

    @Override
    public double progress() {
        if (rest instanceof SortedFile) {
            return -1;
        }
        return chunk == null ? file.progress() : file.progress() * nextInChunk / Math.max(1, chunk.count());
    }

    @Override
    public MarketEvent event() {
        return event;
    }

    @Override
    public boolean next() throws IOException {
        if (isNew) {
            isNew = false;
            begin(new Chunk());
        }
        if (chunk != null && nextInChunk < chunk.count()) {
            event = chunk.get(nextInChunk++);
        } else {
            chunk = null;
            if (!rest.next()) {
                return false;
            }
            event = rest.event();
            checkOrder();
        }
        lastNs = event.timeNs();
        return true;
    }

    private void begin(Chunk first) throws IOException {
        first.fill(file);
        if (first.isFull() && (isSorted || !first.isOrdered(JITTER_NS))) {
            rest = SortedFile.of(first, file);
        } else {
            first.sort(first.isNewestFirst());
            chunk = first;
        }
    }

    private void checkOrder() throws IOException {
        if (event.timeNs() < lastNs - JITTER_NS) {
            throw new IOException(place.get() + ": time goes back by " + EventText.length(lastNs - event.timeNs())
                    + ", although the first " + Chunk.EVENTS_MAX + " rows are in order: add --sort");
        }
        event.notBefore(lastNs);
    }

    @Override
    public void close() throws IOException {
        try {
            rest.close();
        } finally {
            file.close();
        }
    }
}
