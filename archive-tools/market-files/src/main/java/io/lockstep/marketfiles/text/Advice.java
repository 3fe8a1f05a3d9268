package io.lockstep.marketfiles.text;

import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Explains why a table was not recognised, with a {@code --columns} example that uses the table's own columns. */
final class Advice {
    /** Keeps the message within one screen. */
    private static final int MAX_CHARS = 300;

    private final TextFile file;
    private final TextOptions options;
    private final SampleRow first;
    private final SampleRow data;

    /** @param rows the start of the table, from its widest row on */
    private Advice(TextFile file, TextOptions options, List<SampleRow> rows) {
        this.file = file;
        this.options = options;
        first = rows.getFirst();
        data = rows.stream()
                .filter(row ->
                        row.filled() >= first.filled() && row.fields().stream().anyMatch(Advice::isNumber))
                .findFirst()
                .orElse(first);
    }

    static String forTable(TextFile file, TextOptions options, List<SampleRow> rows) {
        if (rows.isEmpty()) {
            return file.format() == Format.JSON
                    ? "the JSON contains no array of records: expected [[time, open, high, low, close, volume], ...]"
                            + " or an array of objects (pandas: to_json(orient=\"records\"))"
                    : "the file is empty: download or export it again";
        }
        final Advice advice = new Advice(file, options, rows);
        try {
            final List<String> names = advice.first.fields().stream()
                    .map(name -> name.isEmpty() ? "unnamed" : name)
                    .toList();
            return advice.explain(Columns.named(names, options.columns()));
        } catch (IllegalArgumentException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private String explain(Columns columns) {
        final String shown = shortened(String.join(", ", first.fields()));
        if (first.fields().size() == 1 && file.format() == Format.CSV) {
            return "found no column separator in \"" + shown
                    + "\": separate columns with commas, semicolons, tabs or |";
        }
        final boolean hasHeader = first.fields().stream().noneMatch(field -> isTime(field) || isNumber(field));
        final TableKind kind = options.kind() == null ? closestKind(columns) : options.kind();
        final List<Column> missing = new ArrayList<>(kind.needed());
        missing.removeIf(columns::has);
        if (!columns.hasTime()) {
            missing.addFirst(Column.TIME);
        }
        final String problem = hasHeader
                ? "the " + (file.format() == Format.JSON ? "JSON fields " : "columns ") + shown + " lack "
                        + missing.stream().map(Column::toString).collect(Collectors.joining(", ")) + " for " + kind
                : "the table has no header, and its " + first.fields().size() + " columns (" + shown
                        + ") match no known " + file.format() + " layout";
        final List<String> pairs = example(columns, missing, hasHeader);
        return pairs.size() < missing.size()
                ? problem + ": export it with a time and with OHLC prices, a price and a quantity, or a bid and an ask"
                : problem + ": assign them, for example --columns " + quoted(String.join(",", pairs));
    }

    /** The kind of which most columns are present; without any, the kind that the number of numeric columns suggests. */
    private TableKind closestKind(Columns columns) {
        final long numbers = data.fields().stream().filter(Advice::isAmount).count();
        final TableKind likely = numbers >= TableKind.CANDLES.needed().size() ? TableKind.CANDLES : TableKind.TRADES;
        return List.of(likely, TableKind.TRADES, TableKind.CANDLES, TableKind.QUOTES).stream()
                .max(Comparator.comparingLong(
                        kind -> kind.needed().stream().filter(columns::has).count()))
                .orElse(likely);
    }

    /** Assigns the first time to the time, and unused numeric columns to the rest, from left to right. */
    private List<String> example(Columns columns, List<Column> missing, boolean hasHeader) {
        final List<Integer> free =
                new ArrayList<>(IntStream.range(0, first.fields().size())
                        .filter(place -> !columns.isAssigned(place))
                        .boxed()
                        .toList());
        final List<String> pairs = new ArrayList<>();
        for (final Column column : missing) {
            free.stream()
                    .filter(place -> column == Column.TIME ? isTime(data.field(place)) : isAmount(data.field(place)))
                    .findFirst()
                    .ifPresent(place -> {
                        free.remove(/* element */ place);
                        final String name = first.field(place);
                        final boolean isUsable = hasHeader && name.matches("[^,=']+");
                        pairs.add(column + "=" + (isUsable ? name : String.valueOf(place + 1)));
                    });
        }
        return pairs;
    }

    private static boolean isNumber(String text) {
        return !Double.isNaN(new NumberText(false).approximate(text))
                || !Double.isNaN(new NumberText(true).approximate(text));
    }

    private static boolean isAmount(String text) {
        return isNumber(text) && !isUnixTime(text);
    }

    private static boolean isUnixTime(String text) {
        return text.matches("1\\d{9}(?:\\d{3}){0,3}(?:\\.\\d+)?");
    }

    /** A number counts only if it is a recent Unix time, because a price can look like a spreadsheet's serial date. */
    private static boolean isTime(String text) {
        return isNumber(text)
                ? isUnixTime(text)
                : Arrays.stream(DateOrder.values())
                        .anyMatch(order ->
                                SampleTimes.timeNs(new TimeText(order, ZoneOffset.UTC), text) != TimeText.NONE);
    }

    private static String shortened(String text) {
        return text.length() > MAX_CHARS ? text.substring(0, MAX_CHARS) + " …" : text;
    }

    private static String quoted(String argument) {
        return argument.matches("[\\p{L}\\p{N}_,=.-]+") ? argument : "'" + argument + "'";
    }
}
