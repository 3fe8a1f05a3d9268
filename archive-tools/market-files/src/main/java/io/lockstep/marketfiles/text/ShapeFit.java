package io.lockstep.marketfiles.text;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * How well a column order fits the first rows of a table without a header.
 *
 * @param fitting the rows that are possible in this order
 */
record ShapeFit(Shapes.Shape shape, List<SampleRow> rows, List<SampleRow> fitting) {
    /** Allows for a total, a note or a damaged row. */
    private static final int MAX_MISFITS = 2;

    private static final double MAX_FUNDING_RATE = 0.1;
    private static final double MAX_PRICE_STEP = 0.25;
    private static final double MAX_SPREAD = 0.02;

    /** Trade ids can be read as Unix times, but seldom as times in which crypto exchanges exist. */
    private static final long FIRST_TRADE_NS = epochNs("2009-01-01T00:00:00Z");

    private static final long LAST_TRADE_NS = epochNs("2040-01-01T00:00:00Z");

    private static final Map<Column, Pattern> WORDS = Map.of(
            Column.BUYER_IS_MAKER, Pattern.compile("(?i)true|false"),
            Column.SIDE, Pattern.compile("(?i)b|s|buy|sell"),
            Column.SIDE_CODE, Pattern.compile("[12]"),
            Column.FUNDING_HOURS, Pattern.compile("[1-8]|12|24"));

    private static final Pattern WHOLE_NUMBER = Pattern.compile("\\d+(?:\\.0)?");

    private static long epochNs(String time) {
        return TimeUnit.SECONDS.toNanos(Instant.parse(time).getEpochSecond());
    }

    static ShapeFit of(Shapes.Shape shape, List<SampleRow> rows) {
        return new ShapeFit(
                shape,
                rows,
                rows.stream().filter(row -> isPossible(shape.columns(), row)).toList());
    }

    int misfits() {
        return rows.size() - fitting.size();
    }

    boolean isConvincing() {
        final Columns columns = shape.columns();
        final boolean isWeak = columns.has(Column.PRICE) && !columns.has(Column.BUYER_IS_MAKER);
        return misfits() <= MAX_MISFITS && 2 * misfits() < rows.size() && (!isWeak || looksLikeTrades(columns));
    }

    /**
     * Almost any table starts with a time and two numbers. So these are trades only without a header of other names above them,
     * with a steady price, and with a quantity that is not a second price.
     */
    private boolean looksLikeTrades(Columns columns) {
        int jumps = 0;
        int quotes = 0;
        double last = number(columns, Column.PRICE, fitting.getFirst());
        for (final SampleRow row : fitting) {
            final double price = number(columns, Column.PRICE, row);
            jumps += price <= 0 || Math.abs(price / last - 1) > MAX_PRICE_STEP ? 1 : 0;
            quotes += Math.abs(number(columns, Column.QUANTITY, row) / price - 1) < MAX_SPREAD ? 1 : 0;
            last = price;
        }
        final SampleRow first = fitting.getFirst();
        final long firstNs = timeNs(columns, first);
        final boolean hasPlausibleId = !columns.has(Column.TRADE_ID)
                || columns.has(Column.SIDE)
                || WHOLE_NUMBER
                        .matcher(first.field(columns.place(Column.TRADE_ID)))
                        .matches();
        final boolean hasHeader = rows.stream()
                .takeWhile(row -> !row.equals(first))
                .anyMatch(row -> row.filled() >= first.filled() && timeNs(columns, row) == TimeText.NONE);
        return !hasHeader
                && hasPlausibleId
                && firstNs >= FIRST_TRADE_NS
                && firstNs < LAST_TRADE_NS
                && 10 * jumps <= fitting.size()
                && (columns.has(Column.SIDE) || quotes < fitting.size());
    }

    private static boolean isPossible(Columns columns, SampleRow row) {
        if (!row.hasWidth(columns.count()) || timeNs(columns, row) == TimeText.NONE) {
            return false;
        }
        for (final Column column : Column.NUMBERS) {
            final boolean isNeeded = columns.has(column)
                    && (column != Column.VOLUME
                            || !row.field(columns.place(column)).isEmpty());
            if (isNeeded && Double.isNaN(number(columns, column, row))) {
                return false;
            }
        }
        for (final Map.Entry<Column, Pattern> word : WORDS.entrySet()) {
            final int place = columns.place(word.getKey());
            if (place >= 0 && !word.getValue().matcher(row.field(place)).matches()) {
                return false;
            }
        }
        return (!columns.has(Column.OPEN) || isCandle(columns, row))
                && (!columns.has(Column.BID_PRICE)
                        || number(columns, Column.BID_PRICE, row) <= number(columns, Column.ASK_PRICE, row))
                && (!columns.has(Column.FUNDING_RATE)
                        || Math.abs(number(columns, Column.FUNDING_RATE, row)) < MAX_FUNDING_RATE);
    }

    private static boolean isCandle(Columns columns, SampleRow row) {
        final double open = number(columns, Column.OPEN, row);
        final double close = number(columns, Column.CLOSE, row);
        return number(columns, Column.HIGH, row) >= Math.max(open, close)
                && number(columns, Column.LOW, row) <= Math.min(open, close);
    }

    private static long timeNs(Columns columns, SampleRow row) {
        final String text = SampleTimes.text(row, columns);
        long timeNs = TimeText.NONE;
        for (int i = 0; i < DateOrder.values().length && timeNs == TimeText.NONE; i++) {
            timeNs = SampleTimes.timeNs(new TimeText(DateOrder.values()[i], ZoneOffset.UTC), text);
        }
        return timeNs;
    }

    /** NaN if the field is not a number with either decimal mark. */
    private static double number(Columns columns, Column column, SampleRow row) {
        final String text = row.field(columns.place(column));
        final double withPoint = new NumberText(false).approximate(text);
        return Double.isNaN(withPoint) ? new NumberText(true).approximate(text) : withPoint;
    }
}
