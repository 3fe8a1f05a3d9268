package io.lockstep.history.cache;

import static io.lockstep.history.VenueStandIn.HOUR;
import static io.lockstep.history.VenueStandIn.ms;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HistoryCacheTest {
    private static final Series SERIES = Series.candles("x", Symbol.parse("BTCUSDT.spot"), Interval.parse("1h"));
    private static final long START = ms("2024-01-25");

    @TempDir
    private Path folder;

    /** Later candles have more decimals and larger volumes, so their files use other units. */
    private static Row.Candle candle(int hour) {
        final BigDecimal price = BigDecimal.valueOf(hour * 10L + 1, hour < 300 ? 2 : 11);
        final BigDecimal volume = BigDecimal.valueOf(hour < 100 ? 7 : 7_000_000_000_000L);
        return new Row.Candle(START + hour * HOUR, price, price, price, price, volume, BigDecimal.ONE);
    }

    private static void add(HistoryCache cache, int from, int to) throws IOException {
        try (SeriesWriter writer = cache.writer(SERIES)) {
            writer.addComplete(
                    new TimeRange(START + from * HOUR, START + to * HOUR),
                    IntStream.range(from, to)
                            .<Row>mapToObj(HistoryCacheTest::candle)
                            .toList());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void shouldHoldEachRowOnceAfterOverlappingWritesInAnyOrder(int seed) throws IOException {
        final HistoryCache cache = new HistoryCache(folder);
        final Random random = new Random(seed);
        final BitSet written = new BitSet();
        for (int i = 0; i < 12; i++) {
            final int from = random.nextInt(400);
            final int to = from + 1 + random.nextInt(60);
            add(cache, from, to);
            written.set(from, to);
            final List<Row> rows = new ArrayList<>();
            cache.read(SERIES, TimeRange.ALL, rows::add);
            assertThat(rows)
                    .isEqualTo(
                            written.stream().mapToObj(HistoryCacheTest::candle).toList());
            assertThat(cache.coverage(SERIES).lengthMs()).isEqualTo(written.cardinality() * HOUR);
        }
    }

    @Test
    void shouldRepeatAWriteThatEndedBeforeItsCoverage() throws IOException {
        final HistoryCache cache = new HistoryCache(folder);
        add(cache, 0, 5);
        final Path coverage = cache.folder(SERIES).resolve("coverage");
        final String before = Files.readString(coverage);
        add(cache, 5, 9);
        Files.writeString(coverage, before);
        add(cache, 5, 9);
        final List<Row> rows = new ArrayList<>();
        cache.read(SERIES, TimeRange.ALL, rows::add);
        assertThat(rows).hasSize(9);
    }

    @Test
    void shouldAllowOneWriter() throws IOException {
        final HistoryCache cache = new HistoryCache(folder);
        try (SeriesWriter _ = cache.writer(SERIES)) {
            assertThatThrownBy(() -> cache.writer(SERIES)).hasMessageContaining("another command is writing");
        }
    }

    @Test
    void shouldAggregateOnlyCompleteCandles() throws IOException {
        final HistoryCache cache = new HistoryCache(folder);
        add(cache, 2, 14);
        final List<Row.Candle> candles = Candles.read(cache, SERIES, 4 * HOUR, TimeRange.ALL, 10);
        assertThat(candles)
                .hasSize(2)
                .startsWith(new Row.Candle(
                        START + 4 * HOUR,
                        candle(4).open(),
                        candle(7).high(),
                        candle(4).low(),
                        candle(7).close(),
                        BigDecimal.valueOf(28),
                        BigDecimal.valueOf(4)));
        assertThat(Candles.read(cache, SERIES, 4 * HOUR, TimeRange.ALL, 1)).containsExactly(candles.getFirst());
    }

    @ParameterizedTest
    @CsvSource({
        "btc/usdt,BTCUSDT",
        "BTC_USDT.spot,BTCUSDT.spot",
        "BTC/USDT:USDT,BTCUSDT.usdm",
        "BTC-USDT-SWAP,BTCUSDT.usdm",
        "BTCUSDT_250328,BTCUSDT_250328.usdm",
        "1000SHIBUSDT.perp,1000SHIBUSDT.usdm"
    })
    void shouldParseSymbols(String text, String expected) {
        assertThat(Symbol.parse(text)).hasToString(expected);
    }
}
