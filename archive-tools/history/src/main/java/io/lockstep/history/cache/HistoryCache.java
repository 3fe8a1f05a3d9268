package io.lockstep.history.cache;

import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.packed.PackedFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A folder of historical market data, laid out as {@code VENUE/MARKET/SYMBOL/KIND/}. A series has one market file for each month (or
 * day, for trades) and a text file {@code coverage}. Files are replaced atomically, so readers need no lock.
 */
public final class HistoryCache {
    static final String COVERAGE = "coverage";
    private static final int DEPTH = 4;

    private final Path root;

    public HistoryCache(Path root) {
        this.root = root;
    }

    public Path root() {
        return root;
    }

    Path folder(Series series) {
        return root.resolve(series.folder());
    }

    Path file(Series series, TimeRange partition) {
        return folder(series).resolve(series.fileName(partition));
    }

    /** All series that cover some period, sorted by name and then by interval. */
    public List<Series> series() throws IOException {
        return series(_ -> true);
    }

    /** The series of a symbol; in both markets if it names none, and at all venues if neither it nor {@code venue} names one. */
    public List<Series> series(@Nullable String venue, Symbol symbol) throws IOException {
        final String wanted = symbol.exchange().isEmpty() ? venue : symbol.exchange();
        return series(each -> (wanted == null || each.venue().equalsIgnoreCase(wanted))
                && each.symbol().name().equals(symbol.name())
                && (symbol.market() == Market.UNKNOWN
                        || symbol.market() == each.symbol().market()));
    }

    private List<Series> series(Predicate<Series> isWanted) throws IOException {
        if (!Files.isDirectory(root)) {
            return List.of();
        }
        final List<Series> found = new ArrayList<>();
        try (Stream<Path> folders = Files.walk(root, DEPTH, java.nio.file.FileVisitOption.FOLLOW_LINKS)) {
            for (final Path folder : folders.map(root::relativize).toList()) {
                final Series series = folder.getNameCount() == DEPTH ? Series.ofFolder(folder) : null;
                if (series != null && isWanted.test(series) && !coverage(series).isEmpty()) {
                    found.add(series);
                }
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        found.sort(Comparator.comparing((Series each) -> each.venue() + " " + each.symbol())
                .thenComparing(Series::kind)
                .thenComparingLong(Series::stepMs));
        return found;
    }

    /** The periods that are complete. The period of a deleted file is not, so the next download restores it. */
    public Coverage coverage(Series series) throws IOException {
        final Path file = folder(series).resolve(COVERAGE);
        if (!Files.exists(file)) {
            return Coverage.NONE;
        }
        final List<TimeRange> present = new ArrayList<>();
        for (final String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
            final TimeRange range = parse(file, line);
            range.periods(series::partition).stream()
                    .filter(partition -> Files.exists(file(series, partition)))
                    .forEach(partition -> present.add(range.intersection(partition)));
        }
        return new Coverage(present);
    }

    private static TimeRange parse(Path file, String line) throws IOException {
        try {
            final String[] ends = line.strip().split(" ", 2);
            return new TimeRange(
                            Instant.parse(ends[0]).toEpochMilli(),
                            Instant.parse(ends[ends.length - 1]).toEpochMilli())
                    .intersection(TimeRange.ALL);
        } catch (DateTimeException | ArithmeticException e) {
            throw new IOException(file + " is corrupt: delete its folder, and download the series again", e);
        }
    }

    static String line(TimeRange range) {
        return Instant.ofEpochMilli(range.fromMs()) + " " + Instant.ofEpochMilli(range.toMs());
    }

    /** The market files with rows that overlap a period, in time order. They may also have rows outside it. */
    public List<Path> files(Series series, TimeRange period) throws IOException {
        final Set<Path> files = new LinkedHashSet<>();
        for (final TimeRange range : coverage(series).within(period).ranges()) {
            for (final TimeRange partition : range.periods(series::partition)) {
                if (PackedFile.find(file(series, partition)).firstTimeNs() != Long.MAX_VALUE) {
                    files.add(file(series, partition));
                }
            }
        }
        return List.copyOf(files);
    }

    /** The size of a series on disk. */
    public long bytes(Series series) throws IOException {
        long bytes = 0;
        for (final Path file : files(series, TimeRange.ALL)) {
            bytes += Files.size(file);
        }
        return bytes;
    }

    /** Passes the rows of a period to a visitor in time order, until it returns false. */
    public void read(Series series, TimeRange period, Predicate<Row> visitor) throws IOException {
        for (final Path file : files(series, period)) {
            try (EventSource source = MarketFiles.merge(List.of(PackedFile.find(file)))) {
                while (source.next() && Series.timeMs(source.event()) < period.toMs()) {
                    if (period.contains(Series.timeMs(source.event()))
                            && !visitor.test(RowEvents.row(
                                    source.event(), source.instruments().getFirst()))) {
                        return;
                    }
                }
            }
        }
    }

    /** Locks a series for writing. */
    public SeriesWriter writer(Series series) throws IOException {
        return SeriesWriter.open(this, series);
    }
}
