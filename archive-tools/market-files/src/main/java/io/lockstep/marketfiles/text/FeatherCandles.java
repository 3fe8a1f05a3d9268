package io.lockstep.marketfiles.text;

import io.lockstep.marketfiles.arrow.ArrowFile;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reads a Feather file of regular candles without converting it to text. Any other file takes the general way, with its warnings. */
final class FeatherCandles implements EventSource {
    private static final List<String> NAMES = List.of("date", "open", "high", "low", "close", "volume");
    private static final long IRREGULAR = -1;
    /** Below this, only one whole number of units gives a certain double. */
    private static final double MAX_EXACT = 1e15;
    /** Rounding changes this many units by less than a millionth. */
    private static final long MIN_ROUNDED = 1_000_000;

    private static final long MIN_SECONDS = 1_000_000_000;
    private static final long MAX_SECONDS = 4_000_000_000L;

    private final ArrowFile file;
    private final List<SourceInstrument> instruments;
    private final int number;
    private final SourceInstrument terms;
    private final double priceScale;
    private final double quantityScale;
    private final long intervalNs;
    private final CandleRow candle = new CandleRow();
    private final MarketEvent event = new MarketEvent();

    FeatherCandles(Path path, long intervalNs, List<SourceInstrument> instruments, int number) throws IOException {
        this.intervalNs = intervalNs;
        this.instruments = instruments;
        this.number = number;
        terms = instruments.get(number);
        priceScale = Math.pow(10, -terms.priceExponent());
        quantityScale = Math.pow(10, -terms.quantityExponent());
        file = ArrowFile.open(path);
    }

    /** Whether a file has Freqtrade's columns, ascending times, and only numbers that fit the units. */
    static boolean isRegular(Path path, long intervalNs, SourceInstrument terms) {
        try (FeatherCandles candles = new FeatherCandles(path, intervalNs, List.of(terms), 0)) {
            boolean isRegular = candles.file.names().equals(NAMES);
            while (isRegular && candles.file.next()) {
                isRegular = candles.readRow();
            }
            return isRegular;
        } catch (IOException | RuntimeException e) {
            return false; // the general reader reports the cause
        }
    }

    private boolean readRow() {
        if (!(file.value(0) instanceof Instant time)
                || time.getEpochSecond() < MIN_SECONDS
                || time.getEpochSecond() > MAX_SECONDS) {
            return false;
        }
        final long previousNs = candle.openTimeNs;
        candle.openTimeNs = TimeUnit.SECONDS.toNanos(time.getEpochSecond()) + time.getNano();
        candle.closeTimeNs = candle.openTimeNs + intervalNs;
        candle.open = units(1, priceScale, terms.priceExponent());
        candle.high = units(2, priceScale, terms.priceExponent());
        candle.low = units(3, priceScale, terms.priceExponent());
        candle.close = units(4, priceScale, terms.priceExponent());
        candle.volume = units(5, quantityScale, terms.quantityExponent());
        return candle.openTimeNs > previousNs
                && (candle.open | candle.high | candle.low | candle.close | candle.volume) >= 0;
    }

    private long units(int column, double scale, int exponent) {
        if (!(file.value(column) instanceof Double value) || !Double.isFinite(value) || value < 0) {
            return IRREGULAR;
        }
        final long units = (long) (value * scale + 0.5);
        if (units < MAX_EXACT && units / scale == value) {
            return units;
        }
        return units < MIN_ROUNDED
                ? IRREGULAR
                : BigDecimal.valueOf(value)
                        .scaleByPowerOfTen(-exponent)
                        .setScale(0, RoundingMode.HALF_UP)
                        .longValueExact();
    }

    @Override
    public boolean next() throws IOException {
        if (!file.next()) {
            return false;
        }
        if (!readRow()) {
            throw new IOException(
                    "a file of " + terms.symbol() + " has changed while it was read: run the command again");
        }
        event.candle(number, candle);
        return true;
    }

    @Override
    public List<SourceInstrument> instruments() {
        return instruments;
    }

    @Override
    public MarketEvent event() {
        return event;
    }

    @Override
    public double progress() {
        return file.progress();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
