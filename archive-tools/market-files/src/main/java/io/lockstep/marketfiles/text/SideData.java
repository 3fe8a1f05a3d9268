package io.lockstep.marketfiles.text;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The mark prices and funding rates that a table has beside its main kind of data.
 *
 * @param hasPayments whether payments must be derived from a column of rates, because no mark price announces them
 */
record SideData(Marks marks, boolean hasPayments) {
    static final SideData NONE = new SideData(Marks.NONE, false);

    /** The rate of a longer candle may be one payment, their mean or their sum. */
    private static final long MAX_CANDLE_NS = TimeUnit.HOURS.toNanos(8);

    /** When a row's mark price applies. */
    enum Marks {
        NONE,
        AT_ROW_TIME,
        AT_CLOSE
    }

    static SideData of(TableKind kind, Columns columns, long intervalNs, List<SampleRow> data, NumberText numbers) {
        if (kind == TableKind.FUNDING || kind == TableKind.DEPTH) {
            return NONE;
        }
        final boolean hasMarks = columns.has(Column.MARK_PRICE);
        final boolean hasPayments = columns.has(Column.FUNDING_RATE)
                && intervalNs <= MAX_CANDLE_NS
                && !(hasMarks && columns.has(Column.NEXT_FUNDING));
        if (!hasMarks || kind == TableKind.MARKS) {
            return new SideData(Marks.NONE, hasPayments);
        }
        final boolean isAtClose = kind == TableKind.CANDLES
                && distance(Column.CLOSE, columns, data, numbers) <= distance(Column.OPEN, columns, data, numbers);
        return new SideData(isAtClose ? Marks.AT_CLOSE : Marks.AT_ROW_TIME, hasPayments);
    }

    /** The sum of the differences between the mark price and another price column. */
    private static double distance(Column price, Columns columns, List<SampleRow> data, NumberText numbers) {
        return data.stream()
                .mapToDouble(row -> Math.abs(numbers.approximate(row.field(columns.place(price)))
                        - numbers.approximate(row.field(columns.place(Column.MARK_PRICE)))))
                .filter(Double::isFinite)
                .sum();
    }

    boolean uses(Column column, Columns columns) {
        return switch (column) {
            case MARK_PRICE, INDEX_PRICE -> marks != Marks.NONE;
            case FUNDING_RATE, NEXT_FUNDING -> hasPayments || (marks != Marks.NONE && columns.has(Column.NEXT_FUNDING));
            default -> false;
        };
    }
}
