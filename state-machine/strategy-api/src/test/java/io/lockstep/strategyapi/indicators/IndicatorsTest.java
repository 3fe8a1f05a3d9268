package io.lockstep.strategyapi.indicators;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.strategyapi.Param;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares every output with {@code expected.csv}, which {@code make-expected.py} computed with TA-Lib. */
final class IndicatorsTest {
    private static final double TOLERANCE = 1e-9;
    private static final int BARS = 120;

    private final Map<String, double[]> table = read();
    private final TableBars bars = new TableBars(table);

    private static Map<String, double[]> read() {
        try (InputStream in = IndicatorsTest.class.getResourceAsStream("expected.csv")) {
            final List<String[]> rows = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.split(","))
                    .toList();
            final Map<String, double[]> columns = new LinkedHashMap<>();
            IntStream.range(0, rows.getFirst().length)
                    .forEach(i -> columns.put(
                            rows.getFirst()[i],
                            rows.stream()
                                    .skip(1)
                                    .mapToDouble(row -> Double.parseDouble(row[i]))
                                    .toArray()));
            return columns;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, Line> all(TableBars bars) {
        final Map<String, Line> lines = new LinkedHashMap<>();
        final Rsi rsi = new Rsi(bars, 6);
        final Donchian donchian = new Donchian(bars, 20);
        final Adx adx = new Adx(bars, 7);
        final Regression trend = new Regression(bars, 14);
        final Macd macd = new Macd(bars, 12, 26, 9);
        final Bollinger bands = new Bollinger(bars, 20, 2.5);
        final Stochastic stochastic = new Stochastic(bars, 9, 3, 4);
        final DoubleSupplier other = () -> bars.value("other", 0);
        final Param twenty = Param.of(20);
        lines.putAll(Map.of(
                "sma",
                new Sma(bars, 10),
                "ema",
                new Ema(bars, 10),
                "wma",
                new Wma(bars, 10),
                "atr",
                new Atr(bars, 14)));
        lines.putAll(Map.of("rsi", rsi, "smaOfRsi", new Sma(bars, Param.of(5), rsi), "zScore", new ZScore(bars, 20)));
        lines.putAll(
                Map.of("donchian", donchian, "donchianUpper", donchian.upper(), "donchianLower", donchian.lower()));
        lines.putAll(Map.of("adx", adx, "plusDi", adx.plusDi(), "minusDi", adx.minusDi()));
        lines.putAll(Map.of("trend", trend, "trendSlope", trend.slope(), "trendIntercept", trend.intercept()));
        lines.putAll(Map.of("macd", macd, "macdSignal", macd.signal(), "macdHistogram", macd.histogram()));
        lines.putAll(Map.of("bollinger", bands, "bollingerUpper", bands.upper(), "bollingerLower", bands.lower()));
        lines.putAll(Map.of("stochastic", stochastic, "stochasticSignal", stochastic.signal()));
        lines.putAll(Map.of("vwap", new Vwap(bars, 10), "dailyVwap", new DailyVwap(bars)));
        lines.put("correlation", new Correlation(bars, twenty, bars::close, other));
        lines.put(
                "beta",
                new Regression(
                                bars,
                                twenty,
                                () -> other.getAsDouble() / bars.value("other", 1) - 1,
                                () -> bars.close() / bars.close(1) - 1)
                        .slope());
        lines.put(
                "residualZScore",
                new Regression(bars, twenty, () -> Math.log(other.getAsDouble()), () -> Math.log(bars.close()))
                        .zScore());
        return lines;
    }

    private static boolean matches(double actual, double expected) {
        return Double.isNaN(expected)
                ? Double.isNaN(actual)
                : Math.abs(actual - expected) <= TOLERANCE * Math.max(1, Math.abs(expected));
    }

    @Test
    void shouldMatchTaLibAtEveryBar() {
        final Map<String, Line> lines = all(bars);
        assertThat(lines.keySet())
                .containsExactlyInAnyOrderElementsOf(
                        table.keySet().stream().skip(5).toList());
        final List<String> differences = new ArrayList<>();
        for (int row = 0; row < BARS; row++) {
            bars.advance();
            lines.forEach((name, line) -> {
                if (!matches(line.get(), bars.value(name, 0)) || !matches(line.previous(), bars.value(name, 1))) {
                    differences.add(
                            name + " at bar " + bars.row + ": " + line.get() + " instead of " + bars.value(name, 0));
                }
            });
        }
        assertThat(differences).isEmpty();
    }

    @Test
    void shouldContinueFromItsStateAlone() {
        final Map<String, Line> original = all(bars);
        for (int row = 0; row < BARS; row++) {
            final TableBars restored = new TableBars(table);
            final Map<String, Line> copy = all(restored);
            restored.row = bars.row;
            for (int i = 0; i < bars.states.size(); i++) {
                final double[] values = bars.states.get(i).values;
                System.arraycopy(values, 0, restored.states.get(i).values, 0, values.length);
            }
            bars.advance();
            restored.advance();
            original.forEach((name, line) -> assertThat(
                            (Double) Objects.requireNonNull(copy.get(name)).get())
                    .as(name)
                    .isEqualTo((Double) line.get()));
        }
    }

    @Test
    void shouldAllocateNothingAndNotDrift() {
        final Map<String, Line> lines = all(bars);
        final com.sun.management.ThreadMXBean threads =
                (com.sun.management.ThreadMXBean) java.lang.management.ManagementFactory.getThreadMXBean();
        long leastBytes = Long.MAX_VALUE;
        for (int round = 0; round < 500; round++) { // class loading and compilation allocate in some rounds
            final long before = threads.getCurrentThreadAllocatedBytes();
            for (int row = 0; row < BARS; row++) {
                bars.advance();
            }
            leastBytes = Math.min(leastBytes, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertThat(leastBytes).isZero();
        for (final String name : List.of(
                "sma", "wma", "vwap", "zScore", "bollingerUpper", "correlation", "trendSlope", "trendIntercept")) {
            assertThat(matches(Objects.requireNonNull(lines.get(name)).get(), bars.value(name, 0)))
                    .as(name)
                    .isTrue();
        }
    }

    @Test
    void shouldDetectCrossings() {
        final TableBars steps = new TableBars(Map.of("close", new double[] {3, 1, 2, 5, 6, 1}));
        final Sma close = new Sma(steps, 1);
        final Sma average = new Sma(steps, 2);
        final StringBuilder events = new StringBuilder();
        for (int row = 0; row < 6; row++) {
            steps.advance();
            events.append(close.crossedAbove(average) ? "A" : close.crossedBelow(average) ? "B" : "-");
            events.append(close.crossedAbove(2) ? "a " : close.crossedBelow(2) ? "b " : "- ");
        }
        assertThat(events).hasToString("-- -b A- -a -- Bb ");
    }

    @Test
    void shouldNameItsConstantsAndRejectInvalidLengths() {
        final List<Line> lines = List.of(new Ema(bars, 50), new Ema(bars, 60), new Ema(bars, Param.of(50), () -> 1));
        assertThat(bars.names).hasSameSizeAs(lines).doesNotHaveDuplicates();
        assertThatThrownBy(() -> new Rsi(bars, 1))
                .hasMessage("the length of this indicator must be from 2 to 100000, but can be 1");
        assertThatThrownBy(() -> new Sma(bars, 100_001)).hasMessageEndingWith("but can be 100001");
    }
}
