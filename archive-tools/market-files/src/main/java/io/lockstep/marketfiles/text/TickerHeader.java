package io.lockstep.marketfiles.text;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The header of a yfinance download: one row of fields and one of tickers, in either order, and often a third with the name of the
 * index. Each ticker has its own columns beside the shared time column.
 *
 * @param names for each ticker, a plain header in which the columns of other tickers have no meaning
 * @param rows how many rows the header has
 */
record TickerHeader(Map<String, List<String>> names, int rows) {
    /** How pandas flattens both levels for Parquet and Feather: {@code ('Close', 'BTC-USD')}. */
    private static final Pattern TUPLE = Pattern.compile("\\('([^']*)', '([^']*)'\\)");

    private static final String FOREIGN = "(other ticker)";

    static Optional<TickerHeader> find(List<SampleRow> rows) {
        if (rows.size() < 2) {
            return Optional.empty();
        }
        final List<String> first = rows.get(0).fields();
        final List<String> second = rows.get(1).fields();
        if (first.stream().anyMatch(name -> TUPLE.matcher(name).matches())) {
            return of(level(first, 1), level(first, 2), 1);
        }
        // After reset_index() the ticker row has no label, and only repeated fields distinguish it from a row of units.
        final boolean isLabelled = isTickerLabel(first.getFirst()) || isTickerLabel(second.getFirst());
        final boolean isRepeated = first.stream().distinct().count() < first.size()
                && second.getFirst().isEmpty();
        if (first.size() != second.size() || !(isLabelled || isRepeated)) {
            return Optional.empty();
        }
        final boolean hasIndexRow =
                rows.size() > 2 && rows.get(2).fields().stream().skip(1).allMatch(String::isEmpty);
        return of(withDate(first), withDate(second), hasIndexRow ? 3 : 2);
    }

    private static boolean isTickerLabel(String text) {
        return text.equalsIgnoreCase("Ticker");
    }

    private static List<String> withDate(List<String> row) {
        final List<String> names = new ArrayList<>(row);
        names.set(0, "Date");
        return names;
    }

    private static List<String> level(List<String> names, int group) {
        return names.stream()
                .map(name -> {
                    final Matcher tuple = TUPLE.matcher(name);
                    return tuple.matches() ? tuple.group(group) : name;
                })
                .toList();
    }

    private static Optional<TickerHeader> of(List<String> upper, List<String> lower, int rows) {
        if (hasPrices(upper) == hasPrices(lower)) {
            return Optional.empty();
        }
        final List<String> fields = hasPrices(upper) ? upper : lower;
        final List<String> tickers = hasPrices(upper) ? lower : upper;
        final Map<String, List<String>> names = new LinkedHashMap<>();
        for (int i = 0; i < fields.size(); i++) {
            if (Column.OPEN.rank(Column.simple(fields.get(i))) == 0) {
                names.put(tickers.get(i), namesOf(tickers.get(i), fields, tickers));
            }
        }
        // A plain table can start with a Ticker column too; its second row holds prices and a time.
        final boolean isHeader = names.values().stream().allMatch(TickerHeader::hasPrices)
                && names.keySet().stream().allMatch(ticker -> ticker.matches(".*\\p{L}.*"));
        return isHeader ? Optional.of(new TickerHeader(names, rows)) : Optional.empty();
    }

    private static boolean hasPrices(List<String> names) {
        return names.stream().map(Column::simple).toList().containsAll(List.of("open", "high", "low", "close"));
    }

    private static List<String> namesOf(String ticker, List<String> fields, List<String> tickers) {
        final List<String> names = new ArrayList<>();
        for (int i = 0; i < fields.size(); i++) {
            final boolean isShared = tickers.get(i).isEmpty() || tickers.get(i).equals(fields.get(i));
            names.add(isShared || tickers.get(i).equals(ticker) ? fields.get(i) : FOREIGN);
        }
        return names;
    }
}
