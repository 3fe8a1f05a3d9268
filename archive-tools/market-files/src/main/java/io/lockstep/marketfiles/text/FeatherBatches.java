package io.lockstep.marketfiles.text;

import io.lockstep.marketfiles.arrow.ArrowFile;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The record batches of a Feather file of regular candles, as open times and whole units. A backtest reads them several times, so
 * they stay decoded while there is memory for them.
 */
final class FeatherBatches {
    private static final List<String> NAMES = List.of("date", "open", "high", "low", "close", "volume");
    /** Below this, only one whole number of units gives a certain double. */
    private static final double MAX_EXACT = 1e15;
    /** Rounding changes this many units by less than a millionth. */
    private static final long MIN_ROUNDED = 1_000_000;

    private static final long MIN_SECONDS = 1_000_000_000;
    private static final long MAX_SECONDS = 4_000_000_000L;

    private final Path path;
    private final SourceInstrument terms;
    private final List<SoftReference<PackedColumns>> decoded = new ArrayList<>();

    private FeatherBatches(Path path, SourceInstrument terms) {
        this.path = path;
        this.terms = terms;
    }

    /** Empty unless the file has Freqtrade's columns, ascending times that need no correction, and only numbers that fit the units. */
    static Optional<FeatherBatches> read(Path path, SourceInstrument terms, TimeGrid grid) {
        try (ArrowFile file = ArrowFile.open(path)) {
            require(file.names().equals(NAMES));
            final FeatherBatches batches = new FeatherBatches(path, terms);
            long previousNs = 0;
            for (int batch = 0; batch < file.batches(); batch++) {
                final long[][] columns = batches.decode(file, batch);
                for (final long timeNs : columns[0]) {
                    require(timeNs > previousNs && grid.fit(timeNs) == timeNs);
                    previousNs = timeNs;
                }
                batches.decoded.add(new SoftReference<>(new PackedColumns(columns)));
            }
            return Optional.of(batches);
        } catch (IOException | RuntimeException e) {
            return Optional.empty(); // the general reader reports the cause
        }
    }

    int count() {
        return decoded.size();
    }

    PackedColumns get(int batch) throws IOException {
        final PackedColumns kept = decoded.get(batch).get();
        return kept == null ? readAgain(batch) : kept;
    }

    PackedColumns readAgain(int batch) throws IOException {
        try (ArrowFile file = ArrowFile.open(path)) {
            return new PackedColumns(decode(file, batch));
        } catch (RuntimeException e) {
            throw new IOException(path + " has changed while it was read: run the command again", e);
        }
    }

    private long[][] decode(ArrowFile file, int batch) throws IOException {
        final int rows = file.seek(batch);
        // Ascending times take more than a bit each, so a corrupt count cannot exhaust the memory.
        require(rows / Byte.SIZE <= Files.size(path));
        final long[][] columns = new long[NAMES.size()][rows];
        final double priceScale = Math.pow(10, -terms.priceExponent());
        final double quantityScale = Math.pow(10, -terms.quantityExponent());
        final int volume = columns.length - 1;
        for (int row = 0; row < rows && file.next(); row++) {
            columns[0][row] = timeNs(file.value(0));
            for (int price = 1; price < volume; price++) {
                columns[price][row] = units(file.value(price), priceScale, terms.priceExponent());
            }
            columns[volume][row] = units(file.value(volume), quantityScale, terms.quantityExponent());
        }
        return columns;
    }

    private static long timeNs(@Nullable Object field) {
        final Instant time = field instanceof Instant instant ? instant : Instant.EPOCH;
        require(time.getEpochSecond() >= MIN_SECONDS && time.getEpochSecond() <= MAX_SECONDS);
        return TimeUnit.SECONDS.toNanos(time.getEpochSecond()) + time.getNano();
    }

    private static long units(@Nullable Object field, double scale, int exponent) {
        final double value = field instanceof Double number ? number : Double.NaN;
        require(value >= 0);
        final long units = (long) (value * scale + 0.5);
        if (units < MAX_EXACT && units / scale == value) {
            return units;
        }
        require(units >= MIN_ROUNDED);
        return BigDecimal.valueOf(value)
                .scaleByPowerOfTen(-exponent)
                .setScale(0, RoundingMode.HALF_UP)
                .longValueExact();
    }

    private static void require(boolean isRegular) {
        if (!isRegular) {
            throw new IllegalArgumentException("the candles are not regular");
        }
    }
}
