package io.lockstep.marketfiles;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.marketfiles.check.Check;
import io.lockstep.marketfiles.check.Finding;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.MarketFile;
import io.lockstep.marketfiles.text.TextOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables with more than one kind of data, and times or names that are slightly off. */
final class SideDataTest {
    private static final long START_MS = 1_704_067_200_000L;
    private static final long MINUTE_MS = 60_000;
    private static final long HOUR_MS = 60 * MINUTE_MS;
    private static final String CANDLES = "timestamp,open,high,low,close";

    @TempDir
    private Path folder;

    private boolean isNewestFirst;

    private MarketFile write(String name, String header, int count, IntFunction<String> row) throws IOException {
        final List<String> rows =
                new ArrayList<>(IntStream.range(0, count).mapToObj(row).toList());
        if (isNewestFirst) {
            Collections.reverse(rows);
        }
        rows.addFirst(header);
        Files.createDirectories(folder.resolve(name).getParent());
        return MarketFiles.find(Files.write(folder.resolve(name), rows), TextOptions.NONE)
                .getFirst();
    }

    /** Each as "minute=first value". It also checks that all events are in the order of time. */
    private static List<String> events(MarketFile file, MarketEvent.Kind kind) throws IOException {
        final List<String> events = new ArrayList<>();
        final List<Long> times = new ArrayList<>();
        try (EventSource source = MarketFiles.merge(List.of(file))) {
            while (source.next()) {
                times.add(source.timeNs());
                if (source.event().kind() == kind) {
                    events.add((source.timeNs() / 1e6 - START_MS) / MINUTE_MS + "="
                            + source.event().value(0));
                }
            }
        }
        assertThat(times).isSorted();
        return events;
    }

    private static List<String> findings(MarketFile file) throws IOException {
        try (EventSource source = MarketFiles.merge(List.of(file))) {
            return new Check(source, _ -> {})
                    .findings().stream().map(Finding::text).toList();
        }
    }

    /** As pandas leaves a column after a merge: payment n has a rate of n + 1 basis points. */
    private static String merged(String fill, long sinceStartMs, long intervalMs) {
        final long payment = fill.equals("bfill") ? Math.ceilDiv(sinceStartMs, intervalMs) : sinceStartMs / intervalMs;
        final boolean hasRate = sinceStartMs % intervalMs == 0 || fill.endsWith("fill");
        return hasRate ? (payment + 1) + "e-4" : fill;
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "NaN", "ffill", "bfill"})
    void shouldPayEachMergedRateOnce(String fill) throws IOException {
        for (final long hours : new long[] {8, 4}) {
            for (final long stepMs : new long[] {hours * HOUR_MS, HOUR_MS, 5 * MINUTE_MS}) {
                for (final boolean order : new boolean[] {false, true}) {
                    isNewestFirst = order;
                    final MarketFile file = write(
                            "ETHUSDT.csv",
                            CANDLES + ",funding_rate",
                            (int) (4 * hours * HOUR_MS / stepMs),
                            i -> START_MS + i * stepMs + ",9,9,9,9," + merged(fill, i * stepMs, hours * HOUR_MS));
                    assertThat(events(file, MarketEvent.Kind.FUNDING))
                            .as("every %d h, in rows of %d ms, newest first: %s", hours, stepMs, order)
                            .isEqualTo(IntStream.range(0, 4)
                                    .mapToObj(n -> n * hours * 60.0 + "=" + (n + 1) * 100_000)
                                    .toList());
                    assertThat(file.unusedColumns()).isEmpty();
                }
            }
        }
    }

    /** The payments 1, 2 and 5 have a defect, in a column that is filled forward. */
    @ParameterizedTest
    @ValueSource(strings = {"late", "empty", "missing", "five missing"})
    void shouldNotLetAFewOddRowsChangeTheIntervalOrARate(String defect) throws IOException {
        final MarketFile file = write("ETHUSDT.csv", CANDLES + ",funding_rate", 80, hour -> {
            final String candle = START_MS + hour * HOUR_MS + ",9,9,9,9,";
            if (!List.of(1, 2, 5).contains(hour / 8) || hour % 8 >= (defect.startsWith("five") ? 5 : 1)) {
                return candle + (hour / 8 + 1) + "e-4";
            }
            return defect.equals("late") ? candle + hour / 8 + "e-4" : defect.equals("empty") ? candle : "";
        });
        assertThat(events(file, MarketEvent.Kind.FUNDING))
                .isEqualTo(IntStream.range(0, 10)
                        .mapToObj(n -> n * 480.0 + "=" + (n + 1) * 100_000)
                        .toList());
        assertThat(findings(file)).noneMatch(each -> each.contains("funding_rate"));
    }

    @Test
    void shouldWarnIfEveryMergedRateIsLate() throws IOException {
        final MarketFile file = write(
                "ETHUSDT.csv",
                CANDLES + ",funding_rate",
                80,
                hour -> START_MS + hour * HOUR_MS + ",9,9,9,9," + ((hour + 7) / 8 + 1) + "e-4");
        assertThat(findings(file)).singleElement().asString().contains("changes only after the funding times");
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 2, 1})
    void shouldWarnIfTheIntervalOfAMergedRateShortens(int hours) throws IOException {
        final MarketFile file = write(
                "ETHUSDT.csv",
                CANDLES + ",funding_rate",
                96 + 6 * hours,
                hour -> START_MS + hour * HOUR_MS + ",9,9,9,9," + (hour - hour % (hour < 96 ? 8 : hours) + 1) + "e-5");
        assertThat(findings(file))
                .singleElement()
                .asString()
                .contains("every 8h, but changes more often from 2024-01-05");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bid,ask", "price,quantity", "mark_price,index_price"})
    void shouldPayTheLastPredictionBeforeEachFundingTime(String prices) throws IOException {
        final IntFunction<String> row = i -> START_MS + (i + 1) * 10L * MINUTE_MS + ",9,10," + (i + 1) + "e-6";
        final MarketFile guessed = write("ETHUSDT.csv", "timestamp," + prices + ",funding_rate", 100, row);
        assertThat(events(guessed, MarketEvent.Kind.FUNDING)).containsExactly("480.0=47000", "960.0=95000");
        assertThat(findings(guessed)).singleElement().asString().contains("a payment every 8h");
    }

    @Test
    void shouldPayAtTheTimesThatATickerAnnounces() throws IOException {
        final MarketFile file = write(
                "ETHUSDT.csv",
                "timestamp,bid,ask,funding_rate,next_funding_time",
                30,
                i -> START_MS + i * 10L * MINUTE_MS + ",9,10," + i + "e-6," + (START_MS + (i / 12 + 1) * 2L * HOUR_MS));
        assertThat(events(file, MarketEvent.Kind.FUNDING)).containsExactly("120.0=11000", "240.0=23000");
        assertThat(findings(file)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "'bid,ask', '9,10', QUOTE, 0",
        "'price,quantity', '9,1', TRADE, 0",
        "'open,high,low,close', '9,12,8,11', CANDLE, 0",
        "'open,high,low,close', '11,12,8,9', CANDLE, 1"
    })
    void shouldReadMarkPricesAtTheirOwnTime(String names, String values, MarketEvent.Kind kind, int firstMinute)
            throws IOException {
        final MarketFile file = write(
                "ETHUSDT.csv", "time," + names + ",mark_price", 2, i -> START_MS + i * MINUTE_MS + "," + values + ",9");
        assertThat(events(file, kind)).hasSize(2);
        assertThat(events(file, MarketEvent.Kind.MARK))
                .containsExactly(firstMinute + ".0=900000000", firstMinute + 1 + ".0=900000000");
    }

    @ParameterizedTest
    @CsvSource({
        "ETHUSDT.csv, 1, 'Bid,Ask'",
        "ETHUSDT.csv, 24, funding_rate",
        "ETHUSDT.csv, 1, funding_rate (APR)",
        "spot/ETHUSDT.csv, 1, 'mark_price,funding_rate'"
    })
    void shouldNameTheColumnsThatItCannotUse(String name, long hours, String columns) throws IOException {
        final String values = columns.replaceAll("[^,]+", "0.001");
        final MarketFile file =
                write(name, CANDLES + "," + columns, 20, i -> START_MS + i * hours * HOUR_MS + ",9,9,9,9," + values);
        assertThat(file.unusedColumns()).containsExactly(columns.split(","));
        assertThat(file.description()).anyMatch(line -> line.startsWith("columns that are not used"));
        assertThat(events(file, MarketEvent.Kind.FUNDING)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"480, 0, 12", "60, 0, 40000", "60, 1000, 40000", "1, -300, 900", "1440, 0, 90000"})
    void shouldFitLateTimesToTheirGrid(long minutes, int minDelayMs, int maxDelayMs) throws IOException {
        final Random random = new Random(minutes);
        final MarketFile file = write(
                "ETHUSDT.csv",
                CANDLES,
                300,
                i -> START_MS + i * minutes * MINUTE_MS + random.nextInt(minDelayMs, maxDelayMs) + ",9,9,9,9");
        assertThat(events(file, MarketEvent.Kind.CANDLE))
                .isEqualTo(IntStream.range(0, 300)
                        .mapToObj(i -> (i + 1.0) * minutes + "=" + (START_MS + i * minutes * MINUTE_MS) * 1_000_000)
                        .toList());
        assertThat(findings(file)).singleElement().asString().contains("moved the time of");
    }

    @ParameterizedTest
    @CsvSource({
        "drift_ETH-PERP.csv, ETH",
        "drift_SOL-PERP.csv, SOL",
        "ETH-PERP.csv, ETH",
        "dydx_BTC-USD.csv, BTCUSD",
        "mine_ETH_USDT.csv, ETHUSDT",
        "SOL_ETH.csv, SOLETH"
    })
    void shouldNotTakeAPrefixForTheCoin(String name, String symbol) throws IOException {
        final MarketFile file = write(name, CANDLES, 2, i -> START_MS + i * HOUR_MS + ",9,9,9,9");
        assertThat(file.instruments().getFirst().symbol()).isEqualTo(symbol);
    }

    @Test
    void shouldCountGapsOfAnyNumberOfLengths() throws IOException {
        final MarketFile file = write(
                "ETHUSDT.csv",
                CANDLES,
                1_501,
                i -> START_MS + (i + Math.max(0, i - 300L) * (i - 299) / 2) * MINUTE_MS + ",9,9,9,9");
        assertThat(findings(file)).singleElement().asString().contains("1,200 gaps", "the longest 20h");
    }
}
