package io.lockstep.marketfiles.order;

import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.MarketFile;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Several files as one source, ordered by time. At equal times candles come first, the shortest first, because they describe the
 * period before; other events follow in the order in which their files were named. A file is open only from its first event to its
 * last, so a year of daily files needs no more resources than one day.
 */
public final class MergedSource implements EventSource {
    /** An open file, and its place in the order in which they were named. */
    private record Part(EventSource source, int place) {
        private boolean isBefore(Part other) {
            final long timeNs = source.timeNs();
            final long otherNs = other.source.timeNs();
            if (timeNs != otherNs) {
                return timeNs < otherNs;
            }
            final int byLength = Long.compare(candleLengthNs(), other.candleLengthNs());
            return byLength == 0 ? place < other.place : byLength < 0;
        }

        private long candleLengthNs() {
            final MarketEvent event = source.event();
            return event.kind() == MarketEvent.Kind.CANDLE ? event.timeNs() - event.openTimeNs() : Long.MAX_VALUE;
        }
    }

    /** A file that is not needed yet. */
    private record Later(MarketFile file, List<Integer> numbers, int place) {}

    private final List<SourceInstrument> instruments;
    private final PriorityQueue<Later> later = new PriorityQueue<>(
            Comparator.comparingLong((Later file) -> file.file().firstTimeNs()).thenComparingInt(Later::place));

    /** A heap: the first is the earliest, and each is before the two at twice its place. */
    private Part[] open = new Part[8];

    private int count;
    private final Repetitions repetitions;
    private int files;

    /** Of the files that have ended. */
    private final List<String> remarks = new ArrayList<>();

    public MergedSource(List<SourceInstrument> instruments) {
        this.instruments = instruments;
        this.repetitions = new Repetitions(instruments.size());
    }

    /** To be called before the first event. */
    public void add(MarketFile file, List<Integer> numbers) {
        later.add(new Later(file, numbers, files++));
    }

    @Override
    public List<SourceInstrument> instruments() {
        return instruments;
    }

    @Override
    public boolean next() throws IOException {
        do {
            if (count > 0) {
                advance();
            }
            while (!later.isEmpty() && (count == 0 || later.element().file().firstTimeNs() <= timeNs())) {
                open(later.remove());
            }
        } while (count > 0 && !repetitions.isNew(event()));
        return count > 0;
    }

    /** The file that was told last has another event, or it ends. */
    private void advance() throws IOException {
        final Part first = open[0];
        if (!first.source().next()) {
            remarks.addAll(first.source().remarks());
            open[0] = open[--count];
            first.source().close();
        }
        sink();
    }

    /** Puts the first in its place behind all that are earlier. */
    private void sink() {
        final Part part = open[0];
        int at = 0;
        int child = 1;
        while (child < count) {
            if (child + 1 < count && open[child + 1].isBefore(open[child])) {
                child++;
            }
            if (!open[child].isBefore(part)) {
                break;
            }
            open[at] = open[child];
            at = child;
            child = 2 * at + 1;
        }
        open[at] = part;
    }

    private void open(Later file) throws IOException {
        final EventSource source = file.file().open(instruments, file.numbers());
        if (!source.next()) {
            remarks.addAll(source.remarks());
            source.close();
            return;
        }
        if (count == open.length) {
            open = Arrays.copyOf(open, 2 * count);
        }
        final Part part = new Part(source, file.place());
        int at = count++;
        while (at > 0 && part.isBefore(open[(at - 1) / 2])) {
            open[at] = open[(at - 1) / 2];
            at = (at - 1) / 2;
        }
        open[at] = part;
    }

    @Override
    public MarketEvent event() {
        return open[0].source().event();
    }

    /** Every file counts the same. */
    @Override
    public double progress() {
        double done = files - later.size() - count;
        for (int i = 0; i < count; i++) {
            final double part = open[i].source().progress();
            if (part < 0) {
                return -1;
            }
            done += part;
        }
        return done / Math.max(1, files);
    }

    @Override
    public List<String> remarks() {
        final List<String> all = new ArrayList<>(remarks);
        for (int i = 0; i < count; i++) {
            all.addAll(open[i].source().remarks());
        }
        if (repetitions.repeated() > 0) {
            all.add("skipped duplicate events: " + repetitions.repeated());
        }
        return all;
    }

    @Override
    public void close() throws IOException {
        final IOException failure = new IOException("cannot close one of the market data files");
        for (int i = 0; i < count; i++) {
            try {
                open[i].source().close();
            } catch (IOException e) {
                failure.addSuppressed(e);
            }
        }
        count = 0;
        if (failure.getSuppressed().length > 0) {
            throw failure;
        }
    }
}
