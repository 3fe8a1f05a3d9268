package io.lockstep.backtest.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Sources;
import io.lockstep.backtest.page.SampleFiles;
import io.lockstep.backtest.report.Summary;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.Plan;
import io.lockstep.marketfiles.text.TextOptions;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.strategyapi.Bars;
import io.lockstep.strategyapi.PortfolioStrategy;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backtests that buy in {@code onStart} and hold, on untidy data or with impossible targets. */
final class WarningsTest {
    private static final Instant START = Instant.parse("2024-01-01T00:00:00Z");

    @TempDir
    private Path folder;

    private final List<String> files = new ArrayList<>();
    private String market = "spot";
    private Backtest.Span span = Backtest.Span.ALL;
    private int warmup = 1;
    private double lastPnl;
    private double lastReturn;

    private static String flat(int price, int volume) {
        return (price + ".01,").repeat(4) + volume;
    }

    private static long hourNs(int hour) {
        return TimeUnit.SECONDS.toNanos(START.getEpochSecond() + 3_600L * hour);
    }

    /** An empty row is left out. */
    private void file(String name, String columns, int hours, IntFunction<String> row) throws IOException {
        final StringBuilder text = new StringBuilder("time," + columns + "\n");
        for (int hour = 0; hour < hours; hour++) {
            text.append(
                    row.apply(hour).isEmpty() ? "" : START.plusSeconds(3_600L * hour) + "," + row.apply(hour) + "\n");
        }
        files.add(Files.writeString(
                        Files.createDirectories(folder.resolve(market)).resolve(name), text)
                .toString());
    }

    private void candles(String symbol, int hours, IntFunction<String> row) throws IOException {
        file(symbol + "-1h.csv", "open,high,low,close,volume", hours, row);
    }

    private Result hold(double weight) throws IOException {
        final PastMarket data = Sources.open(files, List.of(), span.dataFromNs(), span.toNs(), TextOptions.NONE);
        try (SampleFiles samples = new SampleFiles(folder)) {
            final Plan plan = new Plan(
                            PlainCell.portfolio(data.instruments(), "test", "test", data.pauseNs()),
                            Map.of(),
                            (_, context) -> new HostedStrategy(context, portfolio -> {
                                portfolio.timeframe("1h", warmup);
                                return new PortfolioStrategy() {
                                    @Override
                                    public void onBar(Bars bars) {
                                        lastPnl = bars.instrument().unrealisedPnl();
                                        lastReturn = bars.instrument().unrealisedReturn();
                                    }

                                    @Override
                                    public void onStart() {
                                        portfolio.instruments().forEach(each -> each.targetWeight(weight));
                                    }
                                };
                            }),
                            new Fees(0, 0, 0, 0),
                            new Latency.Bounds(1_000_000, 0, 1_000_000, 0),
                            Map.of("USDT", 10_000 * QuoteBacktest.UNIT))
                    .reportingTo(samples);
            return Backtest.play(data, List.of(plan), span, _ -> {}, (_, _, _) -> {})
                    .getFirst();
        }
    }

    @Test
    void shouldWriteEverySampleAndNotWarnAboutTidyData() throws IOException {
        candles("ETHUSDT", 3_000, _ -> flat(100, 9_999));
        assertThat(hold(0.5).warnings()).isEmpty();
        assertThat(Files.readAllLines(folder.resolve("profit.csv")))
                .hasSize(3_002)
                .doesNotHaveDuplicates();
        assertThat(Files.readAllLines(folder.resolve("positions.csv")))
                .hasSize(3_000)
                .last()
                .asString()
                .contains("ETHUSDT,spot,49.995,");
    }

    @Test
    void shouldPutALiquidationAboveTheFigures() throws IOException {
        market = "usdm";
        candles("ETHUSDT", 8, hour -> flat(hour < 4 ? 100 : 80, 9_999));
        final Result result = hold(8);
        final StringWriter text = new StringWriter();
        Summary.print(result, new PrintWriter(text));
        assertThat(result.isHalted()).isTrue();
        assertThat(text.toString())
                .containsSubsequence("WARNING", "ETHUSDT was halted at 2024-01-01 04", "liquidated", "Sharpe");
    }

    @Test
    void shouldReportTargetsThatExceedTheCash() throws IOException {
        candles("ETHUSDT", 5, _ -> flat(100, 9_999));
        candles("SOLUSDT", 5, _ -> flat(100, 9_999));
        assertThat(hold(0.8).warnings()).singleElement().asString().contains("reduced to the free cash", "SOLUSDT");
    }

    @Test
    void shouldReportADroppedTarget() throws IOException {
        candles("ETHUSDT", 5, _ -> flat(100, 1));
        assertThat(hold(0.8).warnings()).singleElement().asString().startsWith("target dropped");
    }

    @Test
    void shouldEndWithThePricesAndReportMissingFunding() throws IOException {
        market = "usdm";
        candles("ETHUSDT", 100, _ -> flat(100, 9_999));
        file("ETHUSDT-funding.csv", "funding_rate", 999, hour -> hour >= 48 && hour % 8 == 0 ? "0.0001" : "");
        final Result result = hold(0.5);
        assertThat(result.toNs()).isEqualTo(hourNs(100));
        assertThat(result.money().fundingUnits() / 1e8).isCloseTo(-7 * 0.5, within(0.01));
        assertThat(result.warnings()).anyMatch(each -> each.contains("ETHUSDT was held across 5 funding times"));
    }

    @Test
    void shouldNotCarryAPositionIntoAReusedTicker() throws IOException {
        candles("LUNAUSDT", 100, hour -> hour < 10 ? flat(2, 99_999) : hour < 60 ? "" : flat(900, 99_999));
        final Result result = hold(0.5);
        assertThat(result.equity().profitPart()).isCloseTo(0, within(0.01));
        assertThat(result.warnings()).anyMatch(each -> each.contains("reused ticker"));
        span = new Backtest.Span(hourNs(60), Long.MAX_VALUE);
        assertThat(hold(0.5).toNs()).isEqualTo(hourNs(100));
    }

    @Test
    void shouldCloseADelistedPositionButNotASuspendedOne() throws IOException {
        for (final String each : List.of("spot", "usdm")) {
            market = each;
            files.clear();
            candles("ETHUSDT", 200, _ -> flat(100, 9_999));
            candles("OLDUSDT", 10, hour -> flat(hour < 5 ? 100 : 80, 9_999));
            candles("LUNAUSDT", 200, hour -> hour < 10 ? flat(2, 99_999) : hour < 60 ? "" : flat(900, 99_999));
            candles("SOLUSDT", 200, hour -> hour < 10 ? flat(100, 9_999) : hour < 190 ? "" : flat(50, 9_999));
            final int side = each.equals("spot") ? 1 : -1;
            final Result result = hold(side * 0.1);
            assertThat(result.trades().all())
                    .extracting(trade -> trade.exitType().label())
                    .containsExactly("delisting", "delisting", "open", "open");
            assertThat(result.equity().profitPart())
                    .isCloseTo(side * -0.063, within(0.001)); // 9 coins each, at -20 and -50
            assertThat(result.warnings()).anyMatch(warning -> warning.contains("counts as delisted"));
            assertThat(result.isHalted()).isFalse();
        }
    }

    @Test
    void shouldNameAnAssetThatIsTooLong() throws IOException {
        candles("1000000BABYDOGEUSDT", 3, _ -> flat(1, 9_999));
        assertThatThrownBy(() -> hold(0.1))
                .hasMessageContaining("1000000BABYDOGE of 1000000BABYDOGEUSDT is longer than 12");
    }

    @Test
    void shouldReportGapsAndDelistingsOfSingleInstruments() throws IOException {
        candles("ETHUSDT", 200, hour -> hour == 50 ? "" : flat(100, 9_999));
        candles("SOLUSDT", 200, hour -> flat(100, hour < 10 ? 9_999 : 0));
        assertThat(String.join("\n", hold(0.3).warnings()))
                .contains("gaps in the candles of ETHUSDT", "SOLUSDT end early", "flat candles of SOLUSDT");
    }

    @Test
    void shouldStartTheStrategyAndTheBenchmarkAfterTheWarmUp() throws IOException {
        candles("ETHUSDT", 50, hour -> flat(hour < 3 ? 100 : 200, 9_999));
        warmup = 5;
        assertThat(hold(0.5).buyAndHoldPart()).isZero();
        span = new Backtest.Span(hourNs(30), Long.MAX_VALUE, TimeUnit.HOURS.toNanos(20));
        final Result result = hold(0.5);
        assertThat(result.trades().all())
                .singleElement()
                .satisfies(trade -> assertThat(trade.entryNs()).isBetween(hourNs(30), hourNs(31)));
        assertThat(result.warnings()).isEmpty();
    }

    @Test
    void shouldGiveThePnlOfAnOpenShortPosition() throws IOException {
        market = "usdm";
        candles("ETHUSDT", 8, hour -> flat(hour < 4 ? 100 : 80, 9_999));
        hold(-0.5);
        assertThat(lastPnl).isCloseTo(1_000, within(1.0));
        assertThat(lastReturn).isCloseTo(0.2, within(0.001));
    }
}
