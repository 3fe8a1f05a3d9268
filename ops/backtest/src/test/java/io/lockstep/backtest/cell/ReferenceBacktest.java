package io.lockstep.backtest.cell;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;

/** The rule of {@link Crossover} as a plain loop over hourly candles. It uses nothing but the JDK. */
final class ReferenceBacktest {
    private static final long HOUR_MS = 3_600_000;

    /** Times are truncated to the hour, and prices are in ticks. */
    record RoundTrip(Instant entryHour, long entry, Instant exitHour, long exit) {}

    private record Row(long openMs, long open, long high, long low, long close, boolean hasTrades) {}

    private final List<Row> rows = new ArrayList<>();
    private final long step;
    private int ambiguous;

    /** @param step the price step, in ticks of 10^exponent */
    ReferenceBacktest(Path gzippedCsv, int exponent, long step) throws IOException {
        this.step = step;
        try (BufferedReader in = new BufferedReader(
                new InputStreamReader(new GZIPInputStream(Files.newInputStream(gzippedCsv)), StandardCharsets.UTF_8))) {
            for (final String line : in.lines().skip(1).toList()) {
                final String[] cells = line.split(",", -1);
                final long[] prices = new long[4];
                for (int i = 0; i < prices.length; i++) {
                    prices[i] = new BigDecimal(cells[i + 1])
                            .movePointLeft(exponent)
                            .setScale(0, RoundingMode.HALF_UP)
                            .longValueExact();
                }
                final boolean hasTrades = new BigDecimal(cells[5]).signum() > 0 || prices[1] > prices[2];
                rows.add(new Row(Long.parseLong(cells[0]), prices[0], prices[1], prices[2], prices[3], hasTrades));
            }
        }
    }

    /** The ambiguous candles of the latest run. */
    int ambiguous() {
        return ambiguous;
    }

    /** @param sign 1 for long, -1 for short */
    List<RoundTrip> run(int sign, long stopBp) {
        final List<RoundTrip> trips = new ArrayList<>();
        final List<Long> closes = new ArrayList<>();
        boolean wasInFavour = true;
        long entryMs = 0;
        long entry = 0;
        long stop = 0;
        long target = 0;
        ambiguous = 0;
        for (final Row row : rows) {
            final long exit = entry == 0 ? 0 : exitWithin(row, sign, stop, target);
            if (exit != 0) {
                trips.add(trip(entryMs, entry, row.openMs, exit));
                entry = 0;
            }
            if (!row.hasTrades || row.equals(rows.getLast())) {
                continue; // a backtest stops its strategies at the last close
            }
            closes.add(row.close);
            if (closes.size() <= 24) {
                continue;
            }
            final boolean isInFavour = sign * (row.close - closes.get(closes.size() - 25)) > 0;
            if (entry == 0 && isInFavour && !wasInFavour) {
                entryMs = row.openMs + HOUR_MS;
                entry = sign > 0 ? row.close + step : row.close;
                stop = away(row.close, -sign * stopBp);
                target = away(row.close, 2L * sign * stopBp);
            } else if (entry != 0 && !isInFavour) {
                trips.add(trip(entryMs, entry, row.openMs + HOUR_MS, sign > 0 ? row.close : row.close + step));
                entry = 0;
            }
            wasInFavour = isInFavour;
        }
        return trips;
    }

    /** 0 if the position survives the candle. */
    private long exitWithin(Row row, int sign, long stop, long target) {
        final long worst = sign > 0 ? row.low : row.high;
        final long best = sign > 0 ? row.high : row.low;
        if (sign * (row.open - stop) <= 0) {
            return row.open;
        }
        if (sign * (row.open - target) > 0) {
            return target;
        }
        final boolean passesTarget = sign * (best - target) > 0;
        if (sign * (worst - stop) <= 0) {
            ambiguous += passesTarget ? 1 : 0;
            return stop;
        }
        return passesTarget || (sign > 0 && row.close == target) ? target : 0;
    }

    /** A price moved by signed basis points, rounded away from it to a price step. */
    private long away(long price, long bp) {
        return BigDecimal.valueOf(price * (10_000 + bp))
                        .divide(BigDecimal.valueOf(10_000 * step), 0, bp > 0 ? RoundingMode.UP : RoundingMode.DOWN)
                        .longValueExact()
                * step;
    }

    private static RoundTrip trip(long entryMs, long entry, long exitMs, long exit) {
        return new RoundTrip(Instant.ofEpochMilli(entryMs), entry, Instant.ofEpochMilli(exitMs), exit);
    }
}
