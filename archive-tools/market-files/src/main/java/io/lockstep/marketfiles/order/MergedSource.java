package io.lockstep.marketfiles.order;

import io.lockstep.codecs.venue.VenueRegistry;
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
    /** An open file, with its place in the order in which they were named, and the sort key of its current event. */
    private static final class Part {
        private final EventSource source;
        private final int place;
        private MarketEvent event = new MarketEvent();
        private long timeNs;
        private long candleLengthNs;

        Part(EventSource source, int place) {
            this.source = source;
            this.place = place;
        }

        private boolean next() throws IOException {
            if (!source.next()) {
                return false;
            }
            event = source.event();
            timeNs = event.timeNs();
            candleLengthNs = event.kind() == MarketEvent.Kind.CANDLE ? timeNs - event.openTimeNs() : Long.MAX_VALUE;
            return true;
        }

        private boolean isBefore(Part other) {
            if (timeNs != other.timeNs) {
                return timeNs < other.timeNs;
            }
            return candleLengthNs == other.candleLengthNs ? place < other.place : candleLengthNs < other.candleLengthNs;
        }
    }

    /** A file that is not needed yet. */
    private record Later(MarketFile file, List<Integer> numbers, int place) {}

    private final List<SourceInstrument> instruments;
    private final PriorityQueue<Later> later = new PriorityQueue<>(
            Comparator.comparingLong((Later file) -> file.file().firstTimeNs()).thenComparingInt(Later::place));

    /**
     * The open files in the order of their events, as a ring whose length is a power of two. A file that has advanced usually
     * belongs at the end, because candle files take turns, or near the front, because it has the most ticks.
     */
    private Part[] open = new Part[8];

    private int head;
    private int count;
    private final Repetitions repetitions;
    private final FundingRateCheck fundingRates;
    private int files;

    /** Of the files that have ended. */
    private final List<String> remarks = new ArrayList<>();

    public MergedSource(List<SourceInstrument> instruments) {
        this.instruments = instruments;
        this.repetitions = new Repetitions(instruments.size());
        this.fundingRates = new FundingRateCheck(instruments);
    }

    /** To be called before the first event. */
    public void add(MarketFile file, List<Integer> numbers) {
        later.add(new Later(file, numbers, files++));
        for (int i = 0; i < numbers.size(); i++) {
            final SourceInstrument joined = instruments.get(numbers.get(i));
            // Without other files, such a file counts as the default exchange's too.
            if (!joined.exchange().equals(file.instruments().get(i).exchange())
                    && !joined.exchange().equals(VenueRegistry.DEFAULT.name())) {
                final String remark = "files of " + joined.symbol() + " that name no exchange are read as those of "
                        + joined.exchange() + ": if they are from another, move them into a folder with its name";
                if (!remarks.contains(remark)) {
                    remarks.add(remark);
                }
            }
        }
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
            while (!later.isEmpty() && (count == 0 || later.element().file().firstTimeNs() <= at(0).timeNs)) {
                open(later.remove());
            }
        } while (count > 0 && !repetitions.isNew(event()));
        if (count > 0) {
            fundingRates.add(event());
        }
        return count > 0;
    }

    private Part at(int index) {
        return open[(head + index) & (open.length - 1)];
    }

    private void set(int index, Part part) {
        open[(head + index) & (open.length - 1)] = part;
    }

    /** Moves the file of the current event on to its next one. */
    private void advance() throws IOException {
        final Part first = at(0);
        if (first.next()) {
            sink(first);
        } else {
            head = (head + 1) & (open.length - 1);
            count--;
            end(first);
        }
    }

    /** Moves the first file behind all whose events are earlier. */
    private void sink(Part first) {
        if (count == 1) {
            return;
        }
        if (at(count - 1).isBefore(first)) {
            set(count, first);
            head = (head + 1) & (open.length - 1);
            return;
        }
        int index = 0;
        while (index + 1 < count && at(index + 1).isBefore(first)) {
            set(index, at(index + 1));
            index++;
        }
        set(index, first);
    }

    private void end(Part part) throws IOException {
        remarks.addAll(part.source.remarks());
        part.source.close();
    }

    private void open(Later file) throws IOException {
        final Part part = new Part(file.file().open(instruments, file.numbers()), file.place());
        if (!part.next()) {
            end(part);
            return;
        }
        if (count == open.length) {
            final Part[] larger = new Part[2 * count];
            Arrays.setAll(larger, this::at);
            open = larger;
            head = 0;
        }
        head = (head - 1) & (open.length - 1);
        count++;
        set(0, part);
        sink(part);
    }

    @Override
    public MarketEvent event() {
        return at(0).event;
    }

    /** Every file counts the same. */
    @Override
    public double progress() {
        double done = files - later.size() - count;
        for (int i = 0; i < count; i++) {
            final double part = at(i).source.progress();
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
            all.addAll(at(i).source.remarks());
        }
        repetitions.addRemarks(all);
        fundingRates.addRemarks(all);
        return all;
    }

    @Override
    public void close() throws IOException {
        final IOException failure = new IOException("cannot close one of the market data files");
        for (int i = 0; i < count; i++) {
            try {
                at(i).source.close();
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
