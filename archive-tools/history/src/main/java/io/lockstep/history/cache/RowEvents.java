package io.lockstep.history.cache;

import io.lockstep.marketfiles.events.Candle;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;

/** Converts rows to the fixed-point events of a market file, and back. */
final class RowEvents implements EventSource {
    private static final int RATE_EXPONENT = -9;
    private static final int MAX_DIGITS = 18;
    private static final int MAX_PRICE_DECIMALS = 16;
    private static final int MAX_QUANTITY_EXPONENT = 4;
    private static final long MS_NS = 1_000_000;

    private final Series series;
    private final Iterator<Row> rows;
    private final SourceInstrument instrument;
    private final MarketEvent event = new MarketEvent();

    /** @param rows in time order */
    RowEvents(Series series, List<Row> rows) {
        this.series = series;
        this.rows = rows.iterator();
        int decimals = -SourceInstrument.USUAL_EXPONENT;
        int quantityDigits = 0;
        for (final Row row : rows) {
            final List<BigDecimal> numbers = switch (row) {
                case Row.Candle c -> List.of(c.volume(), c.open(), c.high(), c.low(), c.close());
                case Row.Trade t -> List.of(t.quantity(), t.price());
                case Row.Funding _ -> List.of(BigDecimal.ZERO);
            };
            quantityDigits = Math.max(
                    quantityDigits,
                    numbers.getFirst().precision() - numbers.getFirst().scale());
            for (final BigDecimal price : numbers.subList(1, numbers.size())) {
                decimals = Math.max(decimals, price.stripTrailingZeros().scale());
            }
        }
        instrument = new SourceInstrument(
                series.symbol().name(),
                series.symbol().market(),
                -Math.min(decimals, MAX_PRICE_DECIMALS),
                Math.clamp(quantityDigits - MAX_DIGITS, SourceInstrument.USUAL_EXPONENT, MAX_QUANTITY_EXPONENT));
    }

    @Override
    public List<SourceInstrument> instruments() {
        return List.of(instrument);
    }

    @Override
    public MarketEvent event() {
        return event;
    }

    @Override
    public boolean next() throws IOException {
        if (!rows.hasNext()) {
            return false;
        }
        final Row row = rows.next();
        try {
            set(row);
        } catch (ArithmeticException e) {
            throw new IOException("a number of " + series + " is too large to store: " + row, e);
        }
        return true;
    }

    private void set(Row row) {
        final long timeNs = row.timeMs() * MS_NS;
        final int prices = instrument.priceExponent();
        final int quantities = instrument.quantityExponent();
        switch (row) {
            case Row.Candle c -> {
                event.begin(MarketEvent.Kind.CANDLE, timeNs + series.stepMs() * MS_NS, 0);
                event.setValue(0, timeNs);
                event.setValue(1, units(c.open(), prices));
                event.setValue(2, units(c.high(), prices));
                event.setValue(3, units(c.low(), prices));
                event.setValue(4, units(c.close(), prices));
                event.setValue(5, units(c.volume(), quantities));
                event.setValue(6, units(c.quoteVolume(), Candle.QUOTE_VOLUME_EXPONENT));
            }
            case Row.Trade t ->
                event.trade(timeNs, 0, t.taker(), t.id(), units(t.price(), prices), units(t.quantity(), quantities));
            case Row.Funding f -> event.funding(timeNs, 0, units(f.rate(), RATE_EXPONENT));
        }
    }

    private static long units(BigDecimal value, int exponent) {
        return value.setScale(-exponent, RoundingMode.HALF_EVEN).unscaledValue().longValueExact();
    }

    static Row row(MarketEvent event, SourceInstrument instrument) {
        final int prices = instrument.priceExponent();
        final int quantities = instrument.quantityExponent();
        final long timeMs = Series.timeMs(event);
        return switch (Objects.requireNonNull(DataKind.of(event))) {
            case CANDLES, MARKS ->
                new Row.Candle(
                        timeMs,
                        decimal(event.open(), prices),
                        decimal(event.high(), prices),
                        decimal(event.low(), prices),
                        decimal(event.close(), prices),
                        decimal(event.volume(), quantities),
                        decimal(event.quoteVolume(), Candle.QUOTE_VOLUME_EXPONENT));
            case TRADES ->
                new Row.Trade(
                        timeMs,
                        event.value(0),
                        event.aggressor(),
                        decimal(event.value(1), prices),
                        decimal(event.value(2), quantities));
            case FUNDING -> new Row.Funding(timeMs, decimal(event.value(0), RATE_EXPONENT));
        };
    }

    private static BigDecimal decimal(long units, int exponent) {
        final BigDecimal value = BigDecimal.valueOf(units, -exponent).stripTrailingZeros();
        return value.scale() < 0 ? value.setScale(0) : value;
    }

    @Override
    public void close() {
        // Nothing is open.
    }
}
