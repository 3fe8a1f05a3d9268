package io.lockstep.history.command;

import static io.lockstep.history.VenueStandIn.DAY;
import static io.lockstep.history.VenueStandIn.HOUR;
import static io.lockstep.history.VenueStandIn.ms;
import static io.lockstep.history.VenueStandIn.price;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.history.VenueStandIn;
import io.lockstep.history.VenueStandIn.Fault;
import io.lockstep.history.VenueStandIn.Request;
import io.lockstep.history.cache.HistoryCache;
import io.lockstep.history.cache.Row;
import io.lockstep.history.cache.Selection;
import io.lockstep.history.cache.Series;
import io.lockstep.history.cache.Symbol;
import io.lockstep.history.cache.TimeRange;
import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.marketfiles.events.SourceInstrument;
import io.lockstep.marketfiles.events.SourceListing;
import io.lockstep.marketfiles.text.TextOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** {@code data download} against the stand-in, whose time is 2025-02-10 12:30. */
@Tag("slow")
final class DownloadTest {
    private static final String BTC = "--venue binance --symbols BTCUSDT ";
    private static final String JANUARY = BTC + "--from 2025-01-01 --to 2025-02-01";

    @TempDir
    private Path folder;

    private VenueStandIn venue;
    private String output = "";

    @BeforeEach
    void start() throws IOException {
        venue = new VenueStandIn("2025-02-10T12:30");
    }

    @AfterEach
    void stop() {
        venue.close();
    }

    private int download(String options) {
        final List<String> arguments = new ArrayList<>(List.of(options.split(" ")));
        venue.settings(folder).forEach(setting -> arguments.addAll(List.of("--set", setting)));
        final StringWriter text = new StringWriter();
        final int exitCode = new CommandLine(new DownloadCommand(venue))
                .setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute(arguments.toArray(String[]::new));
        output = text.toString();
        return exitCode;
    }

    private void succeed(String options) {
        final int exitCode = download(options);
        assertThat(exitCode).as(output).isZero();
    }

    @Test
    void shouldRunTheCommandOfTheBacktestPage() throws IOException {
        final String prefix = "    lockstep data download ";
        final Path page = Path.of(System.getProperty("lockstep.root", "../.."), "ops/docs/research/backtest.md");
        succeed(Files.readAllLines(page).stream()
                .filter(line -> line.startsWith(prefix))
                .findFirst()
                .orElseThrow()
                .substring(prefix.length()));
        assertThat(new HistoryCache(folder.resolve("cache")).series()).hasSize(2);
    }

    private List<Row> rows(String content) throws IOException {
        final HistoryCache cache = new HistoryCache(folder.resolve("cache"));
        final List<Row> rows = new ArrayList<>();
        for (final Series series : cache.series()) {
            if (series.toString().equals(content)) {
                cache.read(series, TimeRange.ALL, rows::add);
            }
        }
        return rows;
    }

    private static List<Row> candles(String from, String to, long step) {
        return LongStream.iterate(ms(from), t -> t < ms(to), t -> t + step)
                .<Row>mapToObj(t -> new Row.Candle(
                        t,
                        price(t),
                        new BigDecimal("41000"),
                        new BigDecimal("39000"),
                        price(t + step),
                        new BigDecimal("2.5"),
                        new BigDecimal("100000.5")))
                .toList();
    }

    private void assertTrades(String content, String from, int hours) throws IOException {
        final List<Row> trades = rows(content);
        final long firstId = ms(from) / HOUR * VenueStandIn.TRADES_PER_HOUR;
        assertThat(trades).hasSize(hours * VenueStandIn.TRADES_PER_HOUR);
        for (int i = 0; i < trades.size(); i++) {
            final long timeMs = trades.get(i).timeMs();
            final Side taker = (firstId + i) % 2 == 0 ? Side.SELL : Side.BUY;
            assertThat(trades.get(i))
                    .isEqualTo(new Row.Trade(timeMs, firstId + i, taker, price(timeMs), new BigDecimal("0.25")));
        }
    }

    @Test
    void shouldJoinArchiveFilesInMillisecondsAndMicrosecondsWithTheApi() throws IOException {
        succeed("--venue binance --symbols btc/usdt,币安人生USDT --interval 15m --from 2024-12-01");
        assertThat(rows("binance BTCUSDT.spot 15m candles"))
                .isEqualTo(candles("2024-12-01", "2025-02-10T12:30", HOUR / 4));
        assertThat(venue.requests("/BTCUSDT-15m-")).hasSize(4);
        assertThat(output)
                .contains("binance 币安人生USDT.spot 15m candles, 2024-12-01 to 2025-02-10T12:30: 6,866 rows added");
    }

    @Test
    void shouldRequestOnlyGaps() throws IOException {
        succeed(BTC + "--interval 1m --from 2025-02-03 --to 2025-02-05");
        venue.requests.clear();
        succeed(BTC + "--interval 1m --from 2025-02-03 --to 2025-02-05");
        assertThat(venue.requests).isEmpty();
        succeed(BTC + "--interval 1m --from 2025-02-02T23:00 --to 2025-02-05T01:00 --json");
        assertThat(venue.requests("klines")).hasSize(2);
        assertThat(output).contains("\"rowsAdded\":120,\"missing\":[],\"errors\":[]");
        assertThat(rows("binance BTCUSDT.spot 1m candles"))
                .isEqualTo(candles("2025-02-02T23:00", "2025-02-05T01:00", 60_000));
    }

    @Test
    void shouldFillDaysThatAnArchiveFileLacksAndAcceptAnOutage() throws IOException {
        venue.archiveHole = new TimeRange(ms("2025-01-09"), ms("2025-01-11"));
        venue.outage = new TimeRange(ms("2025-01-10"), ms("2025-01-11T03:00"));
        succeed(JANUARY);
        assertThat(output).contains("has no rows for 2025-01-10 to 2025-01-11T03:00");
        assertThat(rows("binance BTCUSDT.spot 1h candles"))
                .isEqualTo(candles("2025-01-01", "2025-02-01", HOUR).stream()
                        .filter(row -> !venue.outage.contains(row.timeMs()))
                        .toList());
        venue.requests.clear();
        succeed(JANUARY);
        assertThat(venue.requests).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"binance", "okx", "bybit"})
    void shouldNotStoreAnOpenCandleWhenTheLocalClockIsAhead(String name) throws IOException {
        venue.serverLagMs = HOUR * 3 / 4;
        succeed("--venue " + name + " --symbols BTCUSDT --from 0d");
        assertThat(rows(name + " BTCUSDT.spot 1h candles")).isEqualTo(candles("2025-02-10", "2025-02-10T11:00", HOUR));
        venue.serverLagMs = 0;
        succeed("--venue " + name + " --symbols BTCUSDT --from 0d");
        assertThat(rows(name + " BTCUSDT.spot 1h candles")).isEqualTo(candles("2025-02-10", "2025-02-10T12:00", HOUR));
    }

    @Test
    void shouldDownloadFundingRatesWithTheCandlesOfAPerpetual() throws IOException {
        succeed("--venue binance --symbols BTCUSDT.usdm --interval 1d --from 2025-01-01");
        assertThat(rows("binance BTCUSDT.usdm 1d candles")).isEqualTo(candles("2025-01-01", "2025-02-10", DAY));
        assertThat(rows("binance BTCUSDT.usdm funding"))
                .isEqualTo(LongStream.range(0, 40 * 3 + 2)
                        .mapToObj(i -> new Row.Funding(ms("2025-01-01") + i * 8 * HOUR + 3, new BigDecimal("0.0001")))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"BTCUSDT.spot", "BTCUSDT.usdm"})
    void shouldPageTradesWithoutLossOrRepetition(String symbol) throws IOException {
        succeed("--venue binance --kind trades --from 2025-02-09 --to 2025-02-10T02:00 --symbols " + symbol);
        assertTrades("binance " + symbol + " trades", "2025-02-09", 26);
        succeed("--venue okx --kind trades --from 2025-02-09T23:00 --to 2025-02-10T01:00 --symbols " + symbol);
        assertTrades("okx " + symbol + " trades", "2025-02-09T23:00", 2);
    }

    @Test
    void shouldDownloadWhatAFundingStrategyNeedsFromEveryExchange() throws IOException {
        succeed("--venue binance,bybit --symbols BTC/USDT:USDT,okx:BTCUSDT.usdm --from 2025-01-01 --to 2025-02-03");
        final Selection selection = new Selection(new HistoryCache(folder.resolve("cache")), null, null, null);
        for (final String name : VenueRegistry.names()) {
            assertThat(rows(name + " BTCUSDT.usdm 1h marks"))
                    .hasSize(33 * 24)
                    .allMatch(row -> ((Row.Candle) row).open().compareTo(price(row.timeMs())) == 0);
            final List<Path> files =
                    selection.files(List.of(Symbol.parse(name + ":BTCUSDT")), TimeRange.ALL, 0, _ -> {});
            assertThat(MarketFiles.markPaths(files.stream().map(Path::toString).toList()))
                    .hasSize(2);
            try (var source = MarketFiles.open(files, TextOptions.NONE)) {
                assertThat(source.instruments())
                        .extracting(SourceInstrument::listing)
                        .containsExactly(new SourceListing(
                                name, "", name.equals("okx") ? 1_000_000 : 0, TimeUnit.HOURS.toNanos(8)));
            }
        }
        assertThatThrownBy(() -> selection.files(List.of(Symbol.parse("BTCUSDT")), TimeRange.ALL, 0, _ -> {}))
                .hasMessageContaining("binance:BTCUSDT or bybit:BTCUSDT or okx:BTCUSDT");
    }

    @Test
    void shouldResumeATruncatedFile() throws IOException {
        venue.faults.add(new Fault(".zip$", -1, "", ""));
        succeed(JANUARY);
        assertThat(venue.requests.getLast().range()).matches("bytes=[1-9]\\d+-");
        assertThat(rows("binance BTCUSDT.spot 1h candles")).isEqualTo(candles("2025-01-01", "2025-02-01", HOUR));
    }

    @Test
    void shouldDiscardAFileWithAWrongChecksum() throws IOException {
        venue.faults.add(new Fault(".CHECKSUM", 200, "", "0".repeat(64) + "  BTCUSDT-1h-2025-01.zip"));
        succeed(JANUARY);
        assertThat(output).contains("instead of 0000", "discarded");
        assertThat(venue.requests("klines?")).isNotEmpty();
        assertThat(rows("binance BTCUSDT.spot 1h candles")).isEqualTo(candles("2025-01-01", "2025-02-01", HOUR));
    }

    @Test
    void shouldReplaceAnUnreadableMonthWithDailyFiles() throws IOException {
        final String sha256OfAbc = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
        venue.refusesApi = true;
        venue.faults.add(new Fault("2024-09.zip.CHECKSUM", 200, "", sha256OfAbc));
        venue.faults.add(new Fault("2024-09.zip$", 200, "", "abc"));
        succeed(BTC + "--from 2024-08-01 --to 2024-11-01");
        assertThat(output).contains("2024-09.zip cannot be imported");
        assertThat(rows("binance BTCUSDT.spot 1h candles")).isEqualTo(candles("2024-08-01", "2024-11-01", HOUR));
    }

    @Test
    void shouldNotBelieveAnApiThatAlsoLacksTheArchivedRows() throws IOException {
        venue.archiveHole = new TimeRange(ms("2025-01-09T10:00"), ms("2025-01-10"));
        final Fault empty = new Fault("v3/klines", 200, "", "[]");
        venue.faults.addAll(List.of(empty, empty));
        assertThat(download(JANUARY)).isEqualTo(1);
        assertThat(output).contains("missing: 2025-01-09T10:00 to 2025-01-10");
        succeed(JANUARY);
        assertThat(rows("binance BTCUSDT.spot 1h candles")).isEqualTo(candles("2025-01-01", "2025-02-01", HOUR));
    }

    @Test
    void shouldCompleteATruncatedDay() throws IOException {
        venue.archiveHole = new TimeRange(ms("2025-01-09T10:00"), ms("2025-01-10"));
        succeed(JANUARY);
        assertThat(rows("binance BTCUSDT.spot 1h candles")).isEqualTo(candles("2025-01-01", "2025-02-01", HOUR));
    }

    @Test
    void shouldContinueAfterAPeriodThatTheApiNoLongerServes() throws IOException {
        venue.faults.add(new Fault("aggTrades", 400, "", "{\"code\":-4166}"));
        assertThat(download("--venue binance --kind trades --symbols BTCUSDT.usdm --from 0d --to 2025-02-10T02:00"))
                .isEqualTo(1);
        assertThat(output).contains("missing: 2025-02-10 to 2025-02-10T01:00");
        assertTrades("binance BTCUSDT.usdm trades", "2025-02-10T01:00", 1);
    }

    @Test
    void shouldRestoreADeletedFile() throws IOException {
        succeed(BTC + "--from 2024-12-01 --to 2025-02-01");
        Files.delete(folder.resolve("cache/binance/spot/BTCUSDT/candles-1h/2024-12.market"));
        succeed(BTC + "--from 2024-12-01 --to 2025-02-01");
        assertThat(output).contains("744 rows added");
        assertThat(rows("binance BTCUSDT.spot 1h candles")).isEqualTo(candles("2024-12-01", "2025-02-01", HOUR));
    }

    @Test
    void shouldRetryServerErrorsAndWaitAsARateLimitDemands() {
        venue.faults.add(new Fault("klines", 503, "", "Service Unavailable."));
        venue.faults.add(new Fault("klines", 429, "47", "{\"code\":-1003,\"msg\":\"Too many requests.\"}"));
        succeed(BTC + "--from 2025-02-01");
        final List<Request> attempts = venue.requests("klines");
        assertThat(attempts).hasSize(3);
        assertThat(attempts.get(2).atMs() - attempts.get(1).atMs()).isGreaterThanOrEqualTo(47_000);
    }

    @Test
    void shouldSendNothingDuringABan() {
        venue.faults.add(new Fault("klines", 418, "7200", "{\"code\":-1003,\"msg\":\"IP banned\"}"));
        assertThat(download(BTC + "--from 2025-02-01")).isEqualTo(1);
        venue.requests.clear();
        assertThat(download(BTC + "--from 2025-02-01")).isEqualTo(1);
        assertThat(output).contains("has banned this IP address until 2025-02-10T14:30");
        assertThat(venue.requests).isEmpty();
    }

    @Test
    void shouldYieldWhenOtherProgramsHaveUsedTheWeight() {
        venue.usedWeight = 5_900;
        succeed(BTC + "--from 2025-02-09");
        assertThat(venue.requests("klines").getFirst().atMs()).isEqualTo(ms("2025-02-10T12:31"));
    }

    @Test
    void shouldUseDailyFilesWhereTheApiIsRefused() throws IOException {
        venue.refusesApi = true;
        assertThat(download(BTC + "--from 2025-01-01")).isEqualTo(1);
        assertThat(output)
                .contains("missing: 2025-02-10 to 2025-02-10T12:00", "refuses this region or network (HTTP 451)");
        assertThat(rows("binance BTCUSDT.spot 1h candles")).isEqualTo(candles("2025-01-01", "2025-02-10", HOUR));
        succeed(BTC + "--from 2025-01-01 --to 2025-02-10");
    }

    @Test
    void shouldReportAnUnknownSymbolAndContinue() {
        assertThat(download("--venue binance --symbols BTCUSTD,DELISTEDUSDT --from 2025-01-01 --to 2025-02-01"))
                .isEqualTo(1);
        assertThat(output)
                .contains(
                        "binance does not list BTCUSTD.spot",
                        "DELISTEDUSDT.spot 1h candles, 2025-01-01 to 2025-02-01: 744 rows");
        assertThat(download("--venue okx --symbols BTC-USD-SWAP --from 2025-02-01"))
                .isEqualTo(1);
        assertThat(output).contains("okx does not list BTCUSD.usdm");
    }

    @Test
    void shouldKeepFinishedMonthsOfAFailedDownload() throws IOException {
        venue.faults.add(new Fault("after=" + ms("2025-02-01"), 200, "", "<html>Gateway</html>"));
        final String options = "--venue okx --symbols BTC-USDT --from 2024-12-01 --to 2025-02-01";
        assertThat(download(options)).isEqualTo(1);
        assertThat(output).contains("744 rows added", "missing: 2025-01-01 to 2025-02-01", "<html>Gateway");
        succeed(options);
        assertThat(rows("okx BTCUSDT.spot 1h candles")).isEqualTo(candles("2024-12-01", "2025-02-01", HOUR));
    }

    @Test
    void shouldDownloadCandlesAndFundingOfBybit() throws IOException {
        succeed("--venue bybit --symbols BTCUSDT.linear --interval 1m,1d --from 2025-02-08");
        assertThat(rows("bybit BTCUSDT.usdm 1m candles")).isEqualTo(candles("2025-02-08", "2025-02-10T12:30", 60_000));
        assertThat(rows("bybit BTCUSDT.usdm 1d candles")).isEqualTo(candles("2025-02-08", "2025-02-10", DAY));
        assertThat(rows("bybit BTCUSDT.usdm funding")).hasSize(8);
        assertThat(download("--venue bybit --symbols NONEUSDT --from 2025-02-08"))
                .isOne();
        assertThat(output).contains("bybit does not list NONEUSDT.spot");
        assertThat(download("--venue bybit --symbols BTCUSDT --kind trades --from 2025-02-08"))
                .isOne();
        assertThat(output).contains("data import");
    }

    @Test
    void shouldStayBelowTheRateLimitOfOkx() throws IOException {
        venue.faults.add(new Fault("history-candles", 429, "", "{\"code\":\"50011\",\"msg\":\"Too Many Requests\"}"));
        succeed("--venue okx --symbols BTC-USDT-SWAP --kind candles --interval 1m,1d --from 2025-02-01");
        assertThat(rows("okx BTCUSDT.usdm 1m candles")).isEqualTo(candles("2025-02-01", "2025-02-10T12:30", 60_000));
        assertThat(rows("okx BTCUSDT.usdm 1d candles")).isEqualTo(candles("2025-02-01", "2025-02-10", DAY));
        final List<Request> pages = venue.requests("history-candles");
        assertThat(pages).hasSizeGreaterThan(40);
        for (int i = 20; i < pages.size(); i++) {
            assertThat(pages.get(i).atMs() - pages.get(i - 20).atMs()).isGreaterThanOrEqualTo(2_000);
        }
    }

    @Test
    void shouldNotRecordAsCompleteWhatOkxNoLongerHas() throws IOException {
        assertThat(download("--venue okx --symbols BTCUSDT --kind funding --from 2024-01-01"))
                .isEqualTo(1);
        assertThat(output).contains("funding of the last 89 days only", "missing: 2024-01-01 to 2024-11-13T12:30");
        assertThat(rows("okx BTCUSDT.usdm funding"))
                .hasSize(89 * 3)
                .endsWith(new Row.Funding(ms("2025-02-10T08:00"), new BigDecimal("0.0001")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --symbols okx:BTCUSDT,ETHUSDT --from 2025-01-01                            | ETHUSDT.spot names no exchange
            --venue binance,okx --symbols BTCUSDT --from 2025-01-01 --interval 8h      | okx has no 8h candles
            --venue kraken --symbols BTCUSDT --from 2025-01-01                         | use binance or okx
        --venue okx --symbols BTCUSDT --from 2025-01-01 --interval 8h              | okx has no 8h candles: use one of 1m,
        --venue okx --symbols BTCUSDT --from 2025-01-01 --interval 1M              | it must divide a day
        --venue okx --symbols ../BTC --from 2025-01-01                             | is not a symbol
        --venue okx --symbols BTCUSDT.spot --kind funding --from 2025-01-01        | use the perpetual, BTCUSDT.usdm
        --venue okx --symbols BTCUSDT --kind trades --interval 1h --from 2025-01-01 | applies only to candles
        --venue okx --symbols BTCUSDT --from 2026-01-01                            | must be in the past
        --venue okx --symbols BTCUSDT --from 2025-01-02 --to 2025-01-01            | must be before --to
        --venue okx --symbols BTCUSDT --from 01/02/2025                            | is not a valid time
        """)
    void shouldRejectInvalidOptions(String options, String message) {
        assertThat(download(options)).isEqualTo(2);
        assertThat(output).contains(message);
        assertThat(venue.requests).isEmpty();
    }
}
