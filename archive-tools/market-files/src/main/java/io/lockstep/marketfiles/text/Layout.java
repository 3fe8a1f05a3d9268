package io.lockstep.marketfiles.text;

import org.jspecify.annotations.Nullable;

/**
 * Everything that is needed to read the rows of a table.
 *
 * @param firstLine of the data; titles and the header are above it
 * @param times of the first rows
 * @param intervalNs the length of a candle; 0 for other data, or if it is unknown and each row has its close time
 */
record Layout(
        char separator,
        long firstLine,
        TableKind kind,
        SideData side,
        Columns columns,
        Spelling spelling,
        SampleTimes times,
        Exponents exponents,
        long intervalNs,
        Hints hints) {
    /**
     * What the header or the first row reveals beyond the columns.
     *
     * @param origin who publishes this column order; null for a table with a header
     * @param ticker from a yfinance header; null otherwise
     * @param contractUnits the base asset in one contract, in 10^-8; 0 if the table does not show it
     */
    record Hints(@Nullable String origin, @Nullable String ticker, long contractUnits) {}

    boolean uses(Column column) {
        return kind.uses(column) || side.uses(column, columns);
    }

    /** For a spot pair, whose table may have the funding rates and mark prices of its perpetual. */
    Layout withoutSideData() {
        return new Layout(
                separator, firstLine, kind, SideData.NONE, columns, spelling, times, exponents, intervalNs, hints);
    }

    /** Null for candles of a fixed length. */
    @Nullable
    CalendarMonths months() {
        return CalendarMonths.of(intervalNs, times.allNs());
    }
}
