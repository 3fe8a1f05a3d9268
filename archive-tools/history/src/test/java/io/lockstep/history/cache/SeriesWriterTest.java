package io.lockstep.history.cache;

import static java.math.BigDecimal.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.Side;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SeriesWriterTest {
    private static final long MINUTE = 60_000;
    private static final TimeRange DAY = TimeRange.day(1_700_000_000_000L);
    private static final Symbol BTC = Symbol.parse("BTCUSDT.spot");

    @TempDir
    private Path folder;

    private static long at(long minute) {
        return DAY.fromMs() + minute * MINUTE;
    }

    @Test
    void shouldLeaveMissingTradesUncovered() throws IOException {
        final Series series = new Series("binance", BTC, DataKind.TRADES, null);
        final List<Row> trades = LongStream.rangeClosed(1, 569)
                .filter(id -> id <= 100 || id >= 200)
                .<Row>mapToObj(id -> new Row.Trade(at(id), id, Side.BUY, ONE, ONE))
                .toList();
        try (SeriesWriter writer = new HistoryCache(folder).writer(series)) {
            writer.addPublished(DAY, new RowEvents(series, trades));
            assertThat(writer.coverage().gaps(DAY))
                    .containsExactly(new TimeRange(at(100) + 1, at(200)), new TimeRange(at(569) + 1, DAY.toMs()));
        }
    }

    @Test
    void shouldOmitAndReportMisalignedCandles() throws IOException {
        final Series series = Series.candles("binance", BTC, Interval.parse("1h"));
        final HistoryCache cache = new HistoryCache(folder);
        try (SeriesWriter writer = cache.writer(series)) {
            writer.addComplete(
                    DAY,
                    LongStream.of(0, 88, 148, 240)
                            .<Row>mapToObj(minute -> new Row.Candle(at(minute), ONE, ONE, ONE, ONE, ONE, ONE))
                            .toList());
            assertThat(writer.warnings()).singleElement().asString().contains("interval: 2, from 2023-11-14T01:28");
        }
        assertThat(Candles.read(cache, series, 60 * MINUTE, DAY, 10))
                .extracting(Row::timeMs)
                .containsExactly(at(0), at(240));
    }
}
