package io.lockstep.marketfiles.text;

import java.util.List;

/** OKX's candles of a derivative have three volumes: in contracts, in the base asset and in the quote asset. */
record ContractVolumes(List<SampleRow> data, NumberText numbers) {
    private static final double UNITS = 1e8;
    private static final double TOLERANCE = 0.01;

    /** Selects the second volume if the sample shows that it is in the base asset. For spot, it equals the third. */
    Columns inBaseAsset(Columns columns) {
        final List<SampleRow> traded = data.stream()
                .filter(row -> value(row, columns, Column.VOLUME) > 0)
                .toList();
        final long fitting =
                traded.stream().filter(row -> isInBaseAsset(row, columns)).count();
        return 2 * fitting > traded.size()
                ? columns.renamed(Column.VOLUME, Column.CONTRACT_VOLUME).renamed(Column.CURRENCY_VOLUME, Column.VOLUME)
                : columns;
    }

    private boolean isInBaseAsset(SampleRow row, Columns columns) {
        final double price = value(row, columns, Column.QUOTE_VOLUME) / value(row, columns, Column.CURRENCY_VOLUME);
        return price != 1
                && price >= value(row, columns, Column.LOW) * (1 - TOLERANCE)
                && price <= value(row, columns, Column.HIGH) * (1 + TOLERANCE);
    }

    /** The base asset in one contract, in 10^-8; 0 unless all rows agree. */
    long contractUnits(Columns columns) {
        final long[] sizes = data.stream()
                .mapToDouble(row -> value(row, columns, Column.VOLUME) / value(row, columns, Column.CONTRACT_VOLUME))
                .filter(size -> size > 0 && Double.isFinite(size))
                .mapToLong(size -> Math.round(size * UNITS))
                .distinct()
                .toArray();
        return sizes.length == 1 ? sizes[0] : 0;
    }

    private double value(SampleRow row, Columns columns, Column column) {
        return columns.has(column) ? numbers.approximate(row.field(columns.place(column))) : Double.NaN;
    }
}
