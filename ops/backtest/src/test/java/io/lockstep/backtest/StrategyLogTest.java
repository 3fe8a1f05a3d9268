package io.lockstep.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.services.JarBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a portfolio strategy logs and records appears in the output of {@code ./lockstep backtest}. */
final class StrategyLogTest {
    private static final String TALKER = """
            import io.lockstep.strategyapi.*;

            public final class Talker implements PortfolioStrategy {
                private final Portfolio portfolio;

                public Talker(Portfolio portfolio) {
                    this.portfolio = portfolio;
                    portfolio.timeframe("1h", 1);
                }

                public void onStart() { portfolio.log("started"); }

                public void onBar(Bars bars) {
                    Instrument coin = bars.instrument();
                    coin.log("close " + bars.close());
                    if (coin.above("price", bars.close(), 102.5) && coin.isFlat()) {
                        coin.targetPosition(1);
                    }
                }
            }
            """;

    @TempDir
    private Path folder;

    @Test
    void shouldShowLogLinesAndReasonsInTheSummaryAndInJson() throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("src")).resolve("Talker.java"), TALKER);
        JarBuilder.compile(folder.resolve("src"), folder.resolve("classes"), List.of());
        JarBuilder.pack(folder.resolve("classes"), folder.resolve("talker.jar"));
        final StringBuilder candles = new StringBuilder("time,open,high,low,close,volume\n");
        for (int hour = 0; hour < 14; hour++) {
            candles.append(1_704_067_200L + 3_600L * hour)
                    .append(("," + (100 + hour)).repeat(4))
                    .append(",1000.001\n");
        }
        Files.writeString(folder.resolve("BTCUSDT-1h.csv"), candles);

        assertThat(backtest()).contains("started", "BTCUSDT: close 100.0", "and 5 more lines");

        final JsonNode result = new ObjectMapper().readTree(backtest("--json"));
        assertThat(result.get("log")).hasSize(15);
        assertThat(result.get("log").get(14).asText())
                .contains("2024-01-01", "14:00:00")
                .endsWith("BTCUSDT: close 113.0");
        assertThat(result.get("tradeList").toString()).contains("close 103.0, price 103");
    }

    private String backtest(String... options) {
        final StringWriter out = new StringWriter();
        final Stream<String> common =
                Stream.of("--strategy=" + folder.resolve("talker.jar"), "--source=" + folder.resolve("BTCUSDT-1h.csv"));
        assertThat(BacktestMain.commandLine()
                        .setOut(new PrintWriter(out))
                        .execute(Stream.concat(common, Stream.of(options)).toArray(String[]::new)))
                .isZero();
        return out.toString();
    }
}
