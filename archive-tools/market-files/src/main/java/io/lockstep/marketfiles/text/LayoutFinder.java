package io.lockstep.marketfiles.text;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Detects the layout of a table from its header, or without one from the order of its columns. Rows above the header are titles. */
final class LayoutFinder {
    private static final String SEPARATORS = ",;\t|";
    private static final int MAX_TITLE_ROWS = 30;

    private final TextFile file;
    private final TextOptions options;

    /** The sample from the widest row on that any separator gives: the best guess at a table that is not recognised. */
    private List<SampleRow> widest = List.of();

    LayoutFinder(TextFile file, TextOptions options) {
        this.file = file;
        this.options = options;
    }

    private record Found(
            Columns columns,
            TableKind kind,
            int firstRow,
            @Nullable String origin,
            @Nullable String ticker) {}

    /** One layout, or one for each ticker of a table that has them side by side. */
    List<Layout> find() throws IOException {
        OtherFormats.refuse(file);
        final String separators = file.format() == Format.CSV ? SEPARATORS : ",";
        for (final boolean hasHeader : new boolean[] {true, false}) {
            for (int i = 0; i < separators.length(); i++) {
                final List<SampleRow> rows = SampleRow.of(file, separators.charAt(i));
                final List<Layout> layouts = new ArrayList<>();
                for (final Found found : hasHeader ? findByHeader(rows) : findByShape(rows)) {
                    layouts.add(layout(separators.charAt(i), rows, found));
                }
                if (!layouts.isEmpty()) {
                    return layouts;
                }
            }
        }
        throw new MarketFileException(file, Advice.forTable(file, options, widest));
    }

    private List<Found> findByHeader(List<SampleRow> rows) {
        final List<Found> found = new ArrayList<>();
        for (int i = 0; found.isEmpty() && i < Math.min(MAX_TITLE_ROWS, rows.size()); i++) {
            final SampleRow row = rows.get(i);
            if (widest.isEmpty() || row.filled() > widest.getFirst().filled()) {
                widest = rows.subList(i, rows.size());
            }
            found.addAll(findByTickers(rows, i));
            if (!found.isEmpty()) {
                break;
            }
            // If the user assigned columns by number, the first row may already be data.
            final boolean isData = columns(row.fields())
                    .filter(columns -> hasTime(columns, row))
                    .isPresent();
            named(row.fields(), isData ? i : i + 1, null).ifPresent(found::add);
        }
        return found;
    }

    private List<Found> findByTickers(List<SampleRow> rows, int headerRow) {
        final List<Found> found = new ArrayList<>();
        TickerHeader.find(rows.subList(headerRow, rows.size()))
                .ifPresent(header -> header.names()
                        .forEach((ticker, names) ->
                                named(names, headerRow + header.rows(), ticker).ifPresent(found::add)));
        return found;
    }

    private Optional<Found> named(List<String> names, int firstRow, @Nullable String ticker) {
        return columns(names)
                .map(this::withFunding)
                .flatMap(columns -> kind(columns).map(kind -> new Found(columns, kind, firstRow, null, ticker)));
    }

    /** Empty if the header lacks a column that the user assigned. */
    private Optional<Columns> columns(List<String> names) {
        try {
            return Optional.of(Columns.named(names, options.columns()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Freqtrade stores funding rates as candles whose open is the rate, and whose other values are 0. */
    private Columns withFunding(Columns columns) {
        final boolean isFunding = FileNames.isFreqtradeFunding(file.name()) && columns.has(Column.OPEN);
        return isFunding
                ? columns.renamed(Column.OPEN, Column.FUNDING_RATE)
                        .without(Column.HIGH, Column.LOW, Column.CLOSE, Column.VOLUME, Column.QUANTITY)
                : columns;
    }

    private Optional<TableKind> kind(Columns columns) {
        if (!columns.hasTime()) {
            return Optional.empty();
        }
        if (options.kind() != null) {
            return Optional.of(options.kind()).filter(kind -> kind.isPossible(columns));
        }
        return Arrays.stream(TableKind.values())
                .filter(kind -> kind.isLikely(columns))
                .findFirst();
    }

    private List<Found> findByShape(List<SampleRow> rows) {
        if (rows.isEmpty()) {
            return List.of();
        }
        final Optional<Shapes.Shape> shape =
                FileNames.isFreqtradeFunding(file.name()) ? Optional.of(Shapes.FREQTRADE_FUNDING) : Shapes.find(rows);
        return shape
                .flatMap(one -> kind(one.columns()).map(kind -> new Found(one.columns(), kind, 0, one.origin(), null)))
                .stream()
                .toList();
    }

    private static boolean hasTime(Columns columns, SampleRow row) {
        final Column column = columns.has(Column.TIME) ? Column.TIME : Column.DATE;
        return columns.has(column)
                && Stream.of(DateOrder.values())
                        .map(order -> new TimeText(order, ZoneOffset.UTC))
                        .anyMatch(
                                times -> SampleTimes.timeNs(times, row.field(columns.place(column))) != TimeText.NONE);
    }

    private Layout layout(char separator, List<SampleRow> rows, Found found) throws IOException {
        if (found.firstRow() == rows.size()) {
            throw new MarketFileException(file, "the table has a header but no rows: download or export it again");
        }
        final List<SampleRow> data = rows.subList(found.firstRow(), rows.size());
        final Columns columns = withOneTime(found.columns(), data);
        requireUnambiguous(found.kind(), columns, data);
        if (found.kind().uses(Column.FUNDING_RATE) && StatedUnits.isRateAnnual(columns)) {
            throw new MarketFileException(
                    file,
                    "the column " + columns.name(Column.FUNDING_RATE)
                            + " is annualised, but a funding rate must be that of one payment: divide it by the payments in a year, and rename it");
        }
        final long firstLine = data.getFirst().line();
        final Spelling spelling = SpellingFinder.find(file, separator, firstLine, columns, options);
        final SampleTimes times = SampleTimes.of(
                data, columns, new TimeText(spelling.dateOrder(), options.zone()), found.kind() == TableKind.CANDLES);
        final NumberText numbers = new NumberText(spelling.hasDecimalComma());
        final ContractVolumes volumes = new ContractVolumes(data, numbers);
        final Columns used = options.columns().containsKey(Column.VOLUME) ? columns : volumes.inBaseAsset(columns);
        final long intervalNs = intervalNs(found.kind(), times, columns);
        final Columns readable =
                StatedUnits.isRateAnnual(columns) ? columns.without(Column.FUNDING_RATE, Column.MARK_PRICE) : columns;
        return new Layout(
                separator,
                firstLine,
                found.kind(),
                options.kind() == null ? SideData.of(found.kind(), readable, intervalNs, data, numbers) : SideData.NONE,
                used,
                spelling,
                times,
                Exponents.of(data, used, numbers),
                intervalNs,
                new Layout.Hints(found.origin(), found.ticker(), volumes.contractUnits(used)));
    }

    private void requireUnambiguous(TableKind kind, Columns columns, List<SampleRow> data) throws MarketFileException {
        for (final Column column : kind.needed()) {
            final int place = columns.place(column);
            for (final int rival : columns.rivals(column).toArray()) {
                if (!options.columns().containsKey(column)
                        && data.stream().anyMatch(row -> !row.field(rival).equals(row.field(place)))) {
                    throw new MarketFileException(
                            file,
                            "columns " + (place + 1) + " and " + (rival + 1) + " could both be the " + column
                                    + ", and their values differ: select one, for example --columns " + column + "="
                                    + (place + 1));
                }
            }
        }
    }

    /** Keeps either one column with the whole time, or a date column and a time-of-day column. */
    private static Columns withOneTime(Columns columns, List<SampleRow> data) {
        final boolean isSplit = columns.has(Column.DATE)
                && columns.has(Column.CLOCK)
                && data.stream().anyMatch(row -> isClock(row.field(columns.place(Column.CLOCK))));
        return isSplit
                ? columns.without(Column.TIME)
                : columns.without(Column.DATE).without(Column.CLOCK);
    }

    private static boolean isClock(String text) {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return bytes.length > 0 && new DateParts().readClock(bytes, 0, bytes.length);
    }

    private long intervalNs(TableKind kind, SampleTimes times, Columns columns) throws MarketFileException {
        if (kind != TableKind.CANDLES) {
            return 0;
        }
        if (options.interval() != null) {
            return options.interval().toNanos();
        }
        if (times.intervalNs() == 0 && FileNames.intervalNs(file.name()) > 0) {
            return FileNames.intervalNs(file.name());
        }
        if (times.firstNs() != TimeText.NONE && times.intervalNs() == 0 && !columns.hasBothCandleTimes()) {
            throw new MarketFileException(
                    file, "the interval cannot be inferred from a single candle: set it, for example --interval 1m");
        }
        return times.intervalNs();
    }
}
