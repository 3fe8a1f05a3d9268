package io.lockstep.backtest.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Sources;
import io.lockstep.backtest.result.QuoteBacktest;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.run.BacktestTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class ReportFolderTest {
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path folder;

    @Test
    void shouldWriteAPageThatNeedsNothingElse() throws IOException {
        final Result result = BacktestTest.marketMaker();
        final String page = Files.readString(
                ReportFolder.write(folder, result, new BacktestTest().market(), "--set '<script>\"&'"));

        assertThat(page.replaceAll("base64,[^\"]+", ""))
                .contains("market-maker on BTCUSDT", "Profit over time", "--set '&lt;script&gt;\"&amp;'")
                .contains("BTCUSDT perpetual, 1 s", "\"candles\":[[1700000000,")
                .doesNotContain("Results by exit reason") // it would have one row
                .doesNotContain("<script>", "http:", "https:", "src=", "NaN");
        assertThat(page).as("the chart library").containsPattern("base64,[^\"]{100000}");
        assertThat(Files.readAllLines(folder.resolve("trades.csv")))
                .hasSize(result.trades().all().size() + 1);
        assertThat(Files.readAllLines(folder.resolve("fills.csv")))
                .hasSize((int) result.dealing().fills() + 1);
        assertThat(folder.resolve("result.json")).content().contains("\"profit\":", "\"tradeList\":[{");
    }

    @Test
    void shouldKeepAStrategysTextAsText() throws IOException {
        final QuoteBacktest market = new QuoteBacktest().with("ETHUSDT", 100, 100, 90);
        final Result result = market.run((context, day) -> {
            context.because("=cmd()</script><b>", 1, 0);
            (day == 1 ? context.buy(QuoteBacktest.COIN) : context.sell(QuoteBacktest.COIN)).market();
        });

        assertThat(ReportFolder.write(folder, result, market, "")).content().doesNotContain("<b>", "()</script");
        assertThat(Files.readAllLines(folder.resolve("trades.csv")))
                .satisfiesExactly(
                        header -> assertThat(header)
                                .startsWith(
                                        "symbol,side,entry,exit,quantity,entryPrice,exitPrice,profit,fees,entryReason,exitReason"),
                        row -> assertThat(row).contains(",-10.02,0,'=cmd()</script><b> 1,'=cmd()"));
    }

    @Test
    void shouldChartTheCandlesOfTheTestedPeriodAndAggregateTooManyOfThem() throws IOException {
        final StringBuilder rows = new StringBuilder("date,open,high,low,close,volume\n");
        for (int minute = 0; minute < 25_000; minute++) {
            final int open = 1000 + minute;
            rows.append(Instant.ofEpochSecond(0, QuoteBacktest.MIDNIGHT_NS + minute * MINUTE_NS))
                    .append(",%d.01,%d.01,%d.01,%d.01,5\n".formatted(open, open + 3, open - 2, open + 1));
        }
        final PastMarket market = Sources.open(
                List.of(Files.writeString(folder.resolve("ETHUSDT-1m.csv"), rows)
                        .toString()),
                List.of());
        final long startNs = QuoteBacktest.MIDNIGHT_NS;

        assertThat(PriceHistory.read(market, startNs + MINUTE_NS, startNs + 2 * MINUTE_NS)
                        .of(0)
                        .all())
                .containsExactly(new PriceHistory.Candle(startNs + MINUTE_NS, 1001_01, 1004_01, 999_01, 1002_01));
        assertThat(PriceHistory.read(market, startNs, startNs + 25_000 * MINUTE_NS)
                        .of(0)
                        .all())
                .hasSize(5_000)
                .startsWith(new PriceHistory.Candle(startNs, 1000_01, 1007_01, 998_01, 1005_01));
    }
}
