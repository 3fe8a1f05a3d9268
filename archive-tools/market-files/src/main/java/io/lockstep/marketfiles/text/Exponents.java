package io.lockstep.marketfiles.text;

import io.lockstep.marketfiles.events.SourceInstrument;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * The units in which a table's numbers are held: 10^-8 if possible, smaller units for low prices with many digits, and larger ones
 * for quantities in the billions.
 */
record Exponents(int ofPrices, int ofQuantities) {
    private static final List<Integer> PRICES = List.of(SourceInstrument.USUAL_EXPONENT, -12, -16);
    private static final List<Integer> QUANTITIES = List.of(SourceInstrument.USUAL_EXPONENT, -4, 0, 4);

    /** Later rows may be a thousand times larger than those of the sample. */
    private static final double MAX_UNITS = Long.MAX_VALUE / 1e3;

    /** A price that must be rounded keeps this many units, so that it is still precise after a fall by a factor of a thousand. */
    private static final double MIN_ROUNDED_UNITS = 1e9;

    /** The relative error of a few operations on doubles. */
    private static final double NOISE = 1e-14;

    private static final List<Column> PRICE_COLUMNS = List.of(
            Column.OPEN,
            Column.HIGH,
            Column.LOW,
            Column.CLOSE,
            Column.PRICE,
            Column.BID_PRICE,
            Column.ASK_PRICE,
            Column.MARK_PRICE);

    static Exponents of(List<SampleRow> data, Columns columns, NumberText numbers) {
        final double[] prices = values(PRICE_COLUMNS, data, columns, numbers).toArray();
        final double highest = DoubleStream.of(prices).max().orElse(0);
        int ofPrices = PRICES.getFirst();
        for (final int finer : PRICES) {
            if (!isPrecise(prices, ofPrices) && units(highest, finer) < MAX_UNITS) {
                ofPrices = finer;
            }
        }
        final double largest =
                values(Column.QUANTITIES, data, columns, numbers).max().orElse(0);
        return new Exponents(
                ofPrices,
                QUANTITIES.stream()
                        .filter(exponent -> units(largest, exponent) < MAX_UNITS)
                        .findFirst()
                        .orElse(QUANTITIES.getFirst()));
    }

    private static DoubleStream values(List<Column> wanted, List<SampleRow> data, Columns columns, NumberText numbers) {
        return data.stream()
                .flatMap(row -> wanted.stream().filter(columns::has).map(column -> row.field(columns.place(column))))
                .mapToDouble(text -> Math.abs(numbers.approximate(text)))
                .filter(Double::isFinite);
    }

    private static boolean isPrecise(double[] prices, int exponent) {
        return DoubleStream.of(prices)
                .map(price -> units(price, exponent))
                .allMatch(units -> units >= MIN_ROUNDED_UNITS || Math.abs(units - Math.rint(units)) <= units * NOISE);
    }

    private static double units(double value, int exponent) {
        return value * Math.pow(10, -exponent);
    }
}
