package io.lockstep.history.cache;

import io.lockstep.marketfiles.CacheFolder;
import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.packed.PackedFile;
import java.io.Closeable;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.BiFunction;

/**
 * Adds periods to a series, and holds its lock. Rows reach the disk before the coverage names them, so an interrupted write is simply
 * repeated.
 */
public final class SeriesWriter implements Closeable {
    private final HistoryCache cache;
    private final Series series;
    private final FileChannel lock;
    private Coverage coverage;
    private long rowsAdded;
    private Coverage empty = Coverage.NONE;
    private final NavigableSet<Long> misalignedMs = new TreeSet<>();

    private SeriesWriter(HistoryCache cache, Series series, FileChannel lock) throws IOException {
        this.cache = cache;
        this.series = series;
        this.lock = lock;
        this.coverage = cache.coverage(series);
    }

    static SeriesWriter open(HistoryCache cache, Series series) throws IOException {
        final Path folder = Files.createDirectories(cache.folder(series));
        final FileChannel lock =
                FileChannel.open(folder.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (!tryLock(lock)) {
                throw new IOException("another command is writing " + series + ": try again when it has finished");
            }
            return new SeriesWriter(cache, series, lock);
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    public Series series() {
        return series;
    }

    public Coverage coverage() {
        return coverage;
    }

    public long rowsAdded() {
        return rowsAdded;
    }

    /** A folder for unfinished files, on the cache's file system. It survives an interruption. */
    public Path workFolder() throws IOException {
        return Files.createDirectories(cache.folder(series).resolve(".work"));
    }

    /**
     * Stores the rows of a period, and records all of it as complete. Periods that are already covered keep their rows.
     *
     * @param rows in time order
     */
    public void addComplete(TimeRange period, List<Row> rows) throws IOException {
        add(
                period,
                new SeriesEvents(new RowEvents(series, rows), 0, series, misalignedMs::add),
                (part, _) -> List.of(part));
    }

    /**
     * Stores a file's rows in a period, and records only the days that have rows as complete, because files sometimes lack
     * whole days.
     *
     * @param instrument its index in the source
     */
    public void addDays(TimeRange period, EventSource source, int instrument) throws IOException {
        add(period, new SeriesEvents(source, instrument, series, misalignedMs::add), (_, rows) -> rows.days());
    }

    /** Stores the rows of a venue's file, and leaves its holes for the next source to fill. */
    public void addPublished(TimeRange period, EventSource source) throws IOException {
        add(period, new SeriesEvents(source, 0, series, misalignedMs::add), (_, rows) -> rows.withoutHoles());
    }

    /** Records the amount of the base asset in one contract, for all series of the instrument. */
    public void setContractSize(BigDecimal size) throws IOException {
        final Path draft = workFolder().resolve(CacheFolder.CONTRACT_SIZE);
        Files.writeString(draft, size.stripTrailingZeros().toPlainString() + "\n");
        publish(draft, cache.folder(series).resolveSibling(CacheFolder.CONTRACT_SIZE));
    }

    public boolean hasRows(TimeRange period) throws IOException {
        final List<Row> first = new ArrayList<>();
        cache.read(series, period, row -> !first.add(row));
        return !first.isEmpty();
    }

    /** Adds a period for which the venue has no rows to the warnings. */
    public void noteEmpty(TimeRange period) {
        empty = empty.with(List.of(period));
    }

    /** About the rows that were not stored, or do not exist. */
    public List<String> warnings() {
        final List<String> warnings = new ArrayList<>();
        if (!misalignedMs.isEmpty()) {
            warnings.add(series + ": omitted candles that are not aligned to the interval: " + misalignedMs.size()
                    + ", from " + TimeRange.text(misalignedMs.first()) + " to "
                    + TimeRange.text(misalignedMs.last()));
        }
        if (!empty.isEmpty()) {
            warnings.add(series + ": the venue has no rows for " + Coverage.text(empty.ranges())
                    + ", as in an outage or while it is not listed");
        }
        return warnings;
    }

    private void add(
            TimeRange period, SeriesEvents events, BiFunction<TimeRange, ContinuousPeriods, List<TimeRange>> complete)
            throws IOException {
        for (final TimeRange gap : coverage.gaps(period)) {
            for (final TimeRange partition : gap.periods(series::partition)) {
                final TimeRange part = gap.intersection(partition);
                final ContinuousPeriods rows = new ContinuousPeriods(series, part);
                final Path added = workFolder().resolve("added");
                rowsAdded += PackedFile.write(events.during(part), added, rows::add);
                merge(added, part, cache.file(series, partition));
                cover(complete.apply(part, rows));
            }
        }
    }

    /** Rows that an interrupted write left in the part are replaced. */
    private void merge(Path added, TimeRange part, Path target) throws IOException {
        if (!Files.exists(target)) {
            publish(added, target);
            return;
        }
        final Path kept = workFolder().resolve("kept");
        final Path merged = workFolder().resolve("merged");
        try (EventSource old = MarketFiles.merge(List.of(PackedFile.find(target)))) {
            PackedFile.write(new SeriesEvents(old, 0, series, misalignedMs::add).except(part), kept, _ -> {});
        }
        try (EventSource both = MarketFiles.merge(List.of(PackedFile.find(kept), PackedFile.find(added)))) {
            PackedFile.write(both, merged, _ -> {});
        }
        publish(merged, target);
        Files.delete(kept);
        Files.delete(added);
    }

    private void cover(List<TimeRange> periods) throws IOException {
        final Coverage extended = coverage.with(periods);
        final Path draft = workFolder().resolve(HistoryCache.COVERAGE);
        Files.write(draft, extended.ranges().stream().map(HistoryCache::line).toList());
        publish(draft, cache.folder(series).resolve(HistoryCache.COVERAGE));
        coverage = extended;
    }

    private static void publish(Path draft, Path target) throws IOException {
        try (FileChannel file = FileChannel.open(draft, StandardOpenOption.WRITE)) {
            file.force(false);
        }
        Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
