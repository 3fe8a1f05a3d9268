package io.lockstep.backtest.project;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * The four templates with their default parameters, computed on plain arrays from the rules in the manual. It shares no code with the
 * engine or the indicators, charges no fees, and rounds only limit prices.
 */
final class ReferenceStrategies {
    /** @param hour the index of the candle in which, or at whose close, it happened */
    record Fill(int hour, String symbol, double quantity, double price) {}

    static final long START_MS = 1_609_459_200_000L;
    static final long HOUR_MS = 3_600_000;

    private static final int HOURS = 334 * 24;
    private static final int OPEN = 0;
    private static final int HIGH = 1;
    private static final int LOW = 2;
    private static final int CLOSE = 3;

    private final List<String> symbols;
    /** By instrument, column and hour. An hour of an outage repeats the last close. */
    private final double[][][] prices;

    private final BitSet traded = new BitSet();
    private final double[] positions;
    private final List<Fill> fills = new ArrayList<>();
    private double cash;

    ReferenceStrategies(Path folder, List<String> symbols, double capital) throws IOException {
        cash = capital;
        this.symbols = symbols;
        prices = new double[symbols.size()][4][HOURS];
        positions = new double[symbols.size()];
        for (int i = 0; i < symbols.size(); i++) {
            try (InputStream in =
                    new GZIPInputStream(Files.newInputStream(folder.resolve(symbols.get(i) + "-1h.csv.gz")))) {
                for (final String line : new String(in.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .skip(1)
                        .toList()) {
                    final String[] fields = line.split(",");
                    final int hour = (int) ((Long.parseLong(fields[0]) - START_MS) / HOUR_MS);
                    traded.set(hour);
                    for (int column = OPEN; column <= CLOSE; column++) {
                        prices[i][column][hour] = Double.parseDouble(fields[column + 1]);
                    }
                }
            }
            for (int hour = 1; hour < HOURS; hour++) {
                for (int column = OPEN; column <= CLOSE && prices[i][CLOSE][hour] == 0; column++) {
                    prices[i][column][hour] = prices[i][CLOSE][hour - 1];
                }
            }
        }
    }

    private void trade(int hour, int i, double quantity, double price) {
        positions[i] += quantity;
        cash -= quantity * price;
        fills.add(new Fill(hour, symbols.get(i), quantity, price));
    }

    private void tradeTo(int hour, int i, double value) {
        trade(hour, i, value / prices[i][CLOSE][hour] - positions[i], prices[i][CLOSE][hour]);
        positions[i] = value == 0 ? 0 : positions[i];
    }

    private double equity(int hour) {
        return cash
                + IntStream.range(0, positions.length)
                        .mapToDouble(i -> positions[i] * prices[i][CLOSE][hour])
                        .sum();
    }

    private static double[] smoothed(double[] values, int first, int length, double weight) {
        final double[] out = new double[HOURS];
        out[first + length - 1] = Arrays.stream(values, first, first + length).sum() / length;
        for (int hour = first + length; hour < HOURS; hour++) {
            out[hour] = out[hour - 1] * (1 - weight) + values[hour] * weight;
        }
        return out;
    }

    private static double[] moves(double[] close, int sign) {
        final double[] moves = IntStream.range(0, HOURS)
                .mapToDouble(h -> h == 0 ? 0 : Math.max(0, sign * (close[h] - close[h - 1])))
                .toArray();
        return smoothed(moves, 1, 14, 1.0 / 14);
    }

    List<Fill> emaRsi() {
        final double[][] fast =
                Stream.of(prices).map(p -> smoothed(p[CLOSE], 0, 12, 2.0 / 13)).toArray(double[][]::new);
        final double[][] slow =
                Stream.of(prices).map(p -> smoothed(p[CLOSE], 0, 50, 2.0 / 51)).toArray(double[][]::new);
        final double[][] gains = Stream.of(prices).map(p -> moves(p[CLOSE], 1)).toArray(double[][]::new);
        final double[][] losses =
                Stream.of(prices).map(p -> moves(p[CLOSE], -1)).toArray(double[][]::new);
        final double[] stops = new double[positions.length];
        for (int hour = 249; hour < HOURS; hour++) {
            for (int i = 0; i < positions.length; i++) {
                if (positions[i] > 0 && prices[i][LOW][hour] <= stops[i]) {
                    trade(hour, i, -positions[i], Math.min(stops[i], prices[i][OPEN][hour]));
                }
            }
            final double equity = equity(hour);
            for (int i = 0; i < positions.length; i++) {
                final boolean isAbove = fast[i][hour] > slow[i][hour];
                if (positions[i] > 0 && !isAbove) {
                    tradeTo(hour, i, 0);
                } else if (positions[i] == 0
                        && isAbove
                        && fast[i][hour - 1] <= slow[i][hour - 1]
                        && 100 - 100 / (1 + gains[i][hour] / losses[i][hour]) < 70
                        && Arrays.stream(positions)
                                        .filter(position -> position > 0)
                                        .count()
                                < 3) {
                    tradeTo(hour, i, 0.2 * equity);
                    stops[i] = 0.97 * prices[i][CLOSE][hour];
                }
            }
        }
        return fills;
    }

    List<Fill> pairs() {
        for (int hour = 239; hour < HOURS; hour++) {
            final double[] y = Arrays.stream(prices[0][CLOSE], hour - 239, hour + 1)
                    .map(Math::log)
                    .toArray();
            final double[] x = Arrays.stream(prices[1][CLOSE], hour - 239, hour + 1)
                    .map(Math::log)
                    .toArray();
            final double meanX = Arrays.stream(x).sum() / 240;
            final double meanY = Arrays.stream(y).sum() / 240;
            final double slope = IntStream.range(0, 240)
                            .mapToDouble(k -> (x[k] - meanX) * (y[k] - meanY))
                            .sum()
                    / Arrays.stream(x)
                            .map(value -> (value - meanX) * (value - meanX))
                            .sum();
            final double[] residuals = IntStream.range(0, 240)
                    .mapToDouble(k -> y[k] - meanY - slope * (x[k] - meanX))
                    .toArray();
            final double z = residuals[239]
                    / Math.sqrt(Arrays.stream(residuals).map(r -> r * r).sum() / 240);
            if (positions[0] == 0 && Math.abs(z) > 2) {
                final double value = (z > 0 ? -0.2 : 0.2) * equity(hour);
                tradeTo(hour, 0, value);
                tradeTo(hour, 1, -value * Math.clamp(slope, 0.5, 2));
            } else if ((positions[0] > 0 && z > -0.5) || (positions[0] < 0 && z < 0.5)) {
                tradeTo(hour, 0, 0);
                tradeTo(hour, 1, 0);
            }
        }
        return fills;
    }

    List<Fill> rotation() {
        for (int hour = 31 * 24 - 1; hour < HOURS; hour += 24) {
            final int now = hour;
            final double[] momentum = Stream.of(prices)
                    .mapToDouble(p -> p[CLOSE][now] / p[CLOSE][now - 14 * 24] - 1)
                    .toArray();
            final List<Integer> wanted = IntStream.range(0, positions.length)
                    .boxed()
                    .filter(i -> momentum[i] > 0)
                    .sorted(Comparator.comparingDouble(i -> -momentum[i]))
                    .limit(2)
                    .toList();
            final double equity = equity(hour);
            for (int i = 0; i < positions.length; i++) {
                if (positions[i] > 0 && !wanted.contains(i)) {
                    tradeTo(hour, i, 0);
                }
            }
            for (final int i : wanted) {
                if (positions[i] == 0) {
                    tradeTo(hour, i, Math.min(0.45 * equity, cash / 1.001));
                }
            }
        }
        return fills;
    }

    /** Of the first instrument, with a level worth 1,000. Orders stand from one close to the next. */
    List<Fill> grid() {
        double top = 0;
        int held = 0;
        for (int hour = 1; hour < HOURS; hour++) {
            top = held == 0 ? Math.max(top, prices[0][CLOSE][hour - 1]) : top;
            final int before = held;
            for (int level = 1; level <= 5 && traded.get(hour); level++) {
                final boolean isSale = level <= before;
                final double cents = 100 * top * Math.pow(0.98, isSale ? level - 1 : level);
                final double limit = (isSale ? Math.ceil(cents - 1e-6) : Math.floor(cents + 1e-6)) / 100;
                final double last = prices[0][CLOSE][hour - 1];
                final int sign = isSale ? -1 : 1;
                if (sign * (limit - last) > 0) { // marketable when it is placed
                    trade(hour - 1, 0, sign * 1_000 / top, last);
                    held += sign;
                } else if (sign * (limit - prices[0][isSale ? HIGH : LOW][hour]) > 0) {
                    trade(hour, 0, sign * 1_000 / top, limit);
                    held += sign;
                }
            }
        }
        return fills;
    }
}
