package io.lockstep.backtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Sources;
import io.lockstep.backtest.report.ResultJson;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.Plan;
import io.lockstep.python.Python;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.Portfolio;
import io.lockstep.strategyapi.PortfolioStrategy;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code backtest --bot} with real Python processes. */
@Tag("slow")
final class BotBacktestTest {
    private static final long JANUARY_MS = 1_704_067_200_000L;
    private static final String CROSS = """
        from lockstep import Bot, Param

        class Cross(Bot):
            symbols = ["BTCUSDT"]
            timeframe = "1h"
            warmup = 50
            fast = Param(10)
            slow = Param(50)

            def on_bar(self, bar):
                closes = self.history(bar.symbol, self.slow).close
                if closes[-self.fast:].mean() > closes.mean():
                    self.target_weight(bar.symbol, 0.5, because={"close": bar.close})
                else:
                    self.close(bar.symbol)
        """;

    /** Keeps a bot from reading ahead. */
    private static final String FILL_CALLBACK = "    def on_fill(self, fill): pass\n";

    @TempDir
    private Path folder;

    private String errors = "";

    private static final class JavaCross implements PortfolioStrategy {
        JavaCross(Portfolio portfolio) {
            portfolio.timeframe("1h", 50);
        }

        private static double mean(Bars bars, int count) {
            double sum = 0;
            for (int ago = 0; ago < count; ago++) {
                sum += bars.close(ago);
            }
            return sum / count;
        }

        @Override
        public void onBar(Bars bars) {
            if (mean(bars, 10) > mean(bars, 50)) {
                bars.instrument().because("close", bars.close());
                bars.instrument().targetWeight(0.5);
            } else {
                bars.instrument().close();
            }
        }
    }

    @BeforeAll
    static void requirePython() {
        assumeTrue(
                System.getenv("LOCKSTEP_REQUIRE_SERVICES") != null || Python.isAvailable(), "needs Python with NumPy");
    }

    @BeforeEach
    void writeCandles() throws IOException {
        final Random random = new Random(1);
        final StringBuilder text = new StringBuilder("timestamp,open,high,low,close,volume\n");
        long open = 40_000;
        for (int i = 0; i < 1_500; i++) {
            final long close = open + random.nextInt(401) - 200;
            text.append("%d,%d,%d,%d,%d,500.12345\n"
                    .formatted(
                            JANUARY_MS + 3_600_000L * i,
                            open,
                            Math.max(open, close) + 50,
                            Math.min(open, close) - 50,
                            close));
            open = close;
        }
        Files.writeString(Files.createDirectories(folder.resolve("data/spot")).resolve("BTCUSDT-1h.csv"), text);
    }

    private JsonNode run(int exitCode, String bot, String... options) throws IOException {
        final Path file = Files.writeString(folder.resolve("bot.py"), bot);
        final List<String> words = new ArrayList<>(List.of("--json", "--bot", file.toString()));
        words.addAll(List.of(options));
        if (!words.contains("--source")) {
            words.addAll(List.of("--source", folder + "/data"));
        }
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final int actual = BacktestMain.commandLine()
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(words.toArray(String[]::new));
        errors = err.toString();
        assertThat(actual).as(errors).isEqualTo(exitCode);
        return new ObjectMapper().readTree(out.toString());
    }

    private static JsonNode javaTwin(Path candles) throws IOException {
        final PastMarket market = Sources.open(List.of(candles.toString()), List.of("BTCUSDT.spot"));
        final Plan plan = new Plan(
                PlainCell.portfolio(market.instruments(), "cross", "cross", market.pauseNs()),
                Map.of(),
                (_, context) -> new HostedStrategy(context, JavaCross::new),
                new Fees(1_000, 1_000, 200, 500),
                new Latency.Bounds(3_000_000, 0, 3_000_000, 0),
                Map.of("USDT", 1_000_000_000_000L));
        return new ObjectMapper()
                .readTree(ResultJson.of(
                        Backtest.play(market, List.of(plan), Backtest.Span.ALL, _ -> {}, (_, _, _) -> {})
                                .getFirst(),
                        ""));
    }

    private static void assertSameTrades(JsonNode actual, JsonNode expected) {
        assertThat(expected.get("trades").asInt()).isGreaterThan(10);
        for (final String field : List.of("fillList", "tradeList", "profit")) {
            assertThat(actual.get(field)).as(field).isEqualTo(expected.get(field));
        }
    }

    private static List<String> log(JsonNode result) {
        return result.get("log")
                .valueStream()
                .map(line -> line.asText().replaceFirst("^\\S+ \\S+ ", ""))
                .toList();
    }

    @Test
    void shouldTradeLikeItsJavaTwinAheadOfTheEngineAndEventByEvent() throws IOException {
        final JsonNode twin = javaTwin(folder.resolve("data"));

        assertSameTrades(run(0, CROSS), twin);
        assertSameTrades(run(0, CROSS + FILL_CALLBACK), twin);
    }

    @Test
    void shouldTradeLikeItsJavaTwinOnRealCandles() throws IOException {
        final Path candles = TestData.file("candles");

        assertSameTrades(run(0, CROSS, "--source", candles.toString()), javaTwin(candles));
    }

    /** The first read falls into the second batch, after intents of the same callback. */
    @Test
    void shouldCatchUpWhenTheBotFirstReadsItsPortfolio() throws IOException {
        final String bot = CROSS + """
                    self.state["bars"] = self.state.get("bars", 0) + 1
                    if self.state["bars"] >= 700:
                        self.stop_loss(bar.symbol, bar.close * 0.997)
                        if self.state["bars"] < 705:
                            self.log(f"{bar.time} {self.position(bar.symbol)} {self.equity} {self.cash}")
            """;

        final JsonNode ahead = run(0, bot);
        final JsonNode eventByEvent = run(0, bot + FILL_CALLBACK);

        assertSameTrades(ahead, eventByEvent);
        assertThat(log(ahead)).hasSize(5).isEqualTo(log(eventByEvent));
        assertThat(ahead.get("exits").toString()).contains("stop");
    }

    @Test
    void shouldSetAndSearchParameters() throws IOException {
        final String bot = CROSS.replace("0.5,", "0.5 if self.is_bold else 0.1,") + "    is_bold = Param(False)\n";

        final JsonNode single = run(0, bot, "--set", "fast=20", "--set", "is_bold=true", "--report", folder + "/out");
        final JsonNode trials =
                run(0, bot, "--set", "fast=10,20", "--set", "is_bold=true").get("trials");

        assertThat(single.get("parameters").toString()).contains("\"name\":\"fast\",\"value\":\"20\"");
        assertThat(single.get("exposureMost").asDouble()).isGreaterThan(4_000);
        assertThat(folder.resolve("out/report.html")).exists();
        assertThat(trials.valueStream().map(each -> each.at("/parameters/fast").asText() + " " + each.get("profit")))
                .containsExactlyInAnyOrder(
                        "20 " + single.get("profit"),
                        "10 " + javaTwin(folder.resolve("data")).get("profit"));
    }

    @Test
    void shouldDeliverOrdersFillsRejectionsAndTimers() throws IOException {
        Files.writeString(folder.resolve("data/spot/BTCUSDT-1h.csv"), """
            time,open,high,low,close,volume
            2024-01-01 00:00,100.00,100.01,100.00,100.00,900.001
            2024-01-01 01:00,100.00,100.00,98.00,99.50,900.001
            2024-01-01 02:00,99.50,99.50,94.00,94.50,900.001
            2024-01-01 03:00,94.50,94.50,94.50,94.50,900.001
            """);

        final JsonNode result = run(0, """
            from lockstep import Bot

            class Events(Bot):
                def on_start(self):
                    self.buy_limit("BTCUSDT", 0.1 + 0.2, "99.009")
                    self.state["far"] = self.buy_limit("btc/usdt", 1, 97)
                    self.buy_limit("BTCUSDT", 500, 99)
                    self.set_timer("tidy", after="30m")

                def on_rejected(self, rejection):
                    self.log(f"rejected {rejection.key} {rejection.reason}")

                def on_timer(self, timer):
                    self.log(f"{timer.name} at {self.now:%H:%M}, open {self.position('BTCUSDT').open_orders}")
                    self.cancel(self.state["far"])

                def on_order(self, order):
                    if not order.is_open and order.key:
                        self.log(f"order {order.key} {order.state} {order.filled} of {order.quantity}")

                def on_fill(self, fill):
                    position = self.position(fill.symbol)
                    self.log(f"{fill.cause} {fill.side} {fill.quantity} at {fill.price}, now {position.quantity}")
                    self.stop_loss(fill.symbol, 95 if position else None)
            """, "--fees", "0bp,0bp");

        assertThat(log(result))
                .containsExactly(
                        "rejected 3 BALANCE",
                        "tidy at 00:30, open 2",
                        "order 2 cancelled 0 of 1",
                        "limit buy 0.3 at 99, now 0.3",
                        "order 1 filled 0.3 of 0.3",
                        "stop_loss sell 0.3 at 95, now 0");
    }

    @Test
    void shouldRejectALimitOrderAsALiveCellDoes() throws IOException {
        final JsonNode result = run(0, """
            from lockstep import Bot

            class RepeatsAKey(Bot):
                def on_start(self):
                    self.buy_limit("BTCUSDT", 0.01, 40_300)
                    self._lockstep.intents.last_key = 0
                    self.buy_limit("BTCUSDT", 0.01, 40_301)

                def on_rejected(self, rejection):
                    self.log(f"rejected {rejection.key} {rejection.reason}")
            """);

        assertThat(log(result))
                .containsExactly(
                        "BTCUSDT: limit order not placed: an open order has the same key", "rejected 1 DUPLICATE_KEY");
    }

    @Test
    void shouldDeliverMarketEventsInOrder() throws IOException {
        final JsonNode result = run(1, """
            from lockstep import Bot

            class Market(Bot):
                timeframe = ["1h", "2h"]
                warmup = 1

                def on_start(self): self.log(f"start with {len(self.history('BTCUSDT'))} bars")
                def on_bar(self, bar): self.log(f"bar {bar.timeframe} {bar.time:%H} {bar.volume}")
                def on_bars(self, timeframe): self.log(f"bars {timeframe}")
                def on_trade(self, trade): self.log(f"trade {trade.price == self.history('BTCUSDT').close[-1]}")
                def on_quote(self, quote): self.log(f"quote {quote.ask - quote.bid:.2f}")
            """, "--to", "2024-01-01T03:30");

        assertThat(String.join("; ", log(result)))
                .isEqualTo("start with 2 bars; bar 2h 02 1000.2469; bars 2h; bar 1h 02 500.12345; bars 1h; trade True;"
                        + " quote 0.01; bar 1h 03 500.12345; bars 1h; trade True; quote 0.01");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ["BTCUSDT"]            | ["BTCUSDT", "BTCUST"] | bot.py:4: unknown symbol BTCUST: use one of BTCUSDT.spot
        ["BTCUSDT"]            | ["ETHUSDT"]           | bot.py:4: unknown symbol ETHUSDT: use one of BTCUSDT.spot
        self.close(bar.symbol) | self.close("ETH")     | bot.py:15: ValueError: unknown symbol 'ETH': the bot trades BTCUSDT
        0.5,                   | [0.5],                | bot.py:13: TypeError: weight must be a number, but is list [0.5]
        self.close(bar.symbol) | 1 / (bar.time.month - 2) | bot.py:15: ZeroDivisionError
        self.close(bar.symbol) | while True: pass      | bot.py:15: no return within 1 s
        """)
    void shouldPointToTheLineOfAnError(String original, String replacement, String message) throws IOException {
        run(2, CROSS.replace(original, replacement) + (message.contains("1 s") ? "    timeout = 1\n" : ""));

        assertThat(errors).contains(message);
    }
}
