package io.lockstep.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.lockstep.python.Python;
import io.lockstep.services.Chromium;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** That the benchmarks run and say what they should; how fast it is depends on the machine and is no test's business. */
@Tag("long")
final class BenchSmokeTest {
    private static final Pattern FIGURE = Pattern.compile(
            "\\{\"name\":\"([A-Za-z0-9.]+)\",\"value\":([0-9]+(?:\\.[0-9]+)?),\"unit\":\"[A-Za-z/]+\"}");

    @Test
    @Timeout(value = 120, unit = TimeUnit.SECONDS)
    void shouldMeasureTheEngine() {
        final Map<String, Double> figures = run("engine", "--quick", "--json");

        for (String kind : new String[] {"bestQuote", "depthUpdate", "trade", "executionReport", "timer"}) {
            assertThat(figures.get("engine." + kind + ".inputsPerSecond")).isGreaterThan(1_000);
            // Of the whole run's allocation, JMH's own is in it as well; AllocationTest asserts the exact nothing.
            assertThat(figures.get("engine." + kind + ".bytesPerInput")).isLessThan(8);
        }
        for (String kind : List.of("protectedQuote", "stopMove")) {
            assertThat(figures.get("engine." + kind + ".costRatio")).isPositive();
            assertThat(figures).containsKey("engine." + kind + "Of1000.bytesPerInput");
        }
        assertThat(figures.get("engine.snapshot.writeMillis")).isPositive();
        assertThat(figures.get("engine.snapshot.loadMillis")).isPositive();
        assertThat(figures.get("engine.snapshot.heapMegabytes")).isBetween(1.0, 512.0);
    }

    @Test
    @Timeout(value = 180, unit = TimeUnit.SECONDS)
    void shouldMeasurePython() {
        assumeTrue(
                System.getenv("LOCKSTEP_REQUIRE_SERVICES") != null || Python.isAvailable(), "needs Python with NumPy");

        assertThat(run("python", "--quick", "--json", "--backtest-only"))
                .containsKeys(
                        "python.backtest",
                        "python.backtest.bareLoop",
                        "python.backtest.bareLoopRatio",
                        "python.backtest.eventByEvent.bareLoopRatio")
                .allSatisfy((name, figure) -> assertThat(figure).isPositive());
    }

    @Test
    @Timeout(value = 120, unit = TimeUnit.SECONDS)
    void shouldMeasureReplay() {
        final Map<String, Double> figures = run("replay", "--quick", "--json");

        assertThat(figures.get("replay.inputs")).isGreaterThan(1_000);
        assertThat(figures.get("replay.inputsPerSecond")).isGreaterThan(1_000);
        assertThat(figures.get("replay.rawRatio")).isBetween(0.0, 2.0);
        assertThat(figures).containsKeys("replay.index.build", "replay.why.indexed", "replay.order.indexed");
    }

    /** The exit code is part of it: all orders were open, and the snapshot was taken. */
    @Test
    @Timeout(value = 120, unit = TimeUnit.SECONDS)
    void shouldMeasureTheSnapshotPause() {
        assertThat(run("snapshot", "--quick", "--json"))
                .containsKeys("snapshot.firstPauseMillis", "snapshot.pauseMillis", "snapshot.longestWaitWithoutMillis")
                .allSatisfy((name, figure) -> assertThat(figure).isPositive());
    }

    @Test
    @Timeout(value = 120, unit = TimeUnit.SECONDS)
    void shouldMeasureTheVenue() {
        final Map<String, Double> figures = run("venue", "--quick", "--json");

        assertThat(figures.get("venue.ordersPerSecond")).isGreaterThan(10);
        assertThat(figures.get("venue.updatesPerSecond")).isGreaterThan(100);
    }

    @Test
    @Timeout(value = 120, unit = TimeUnit.SECONDS)
    void shouldMeasureTheGateway() {
        final Map<String, Double> figures = run("gateway", "--quick", "--json", "--rate", "200");

        assertThat(figures.get("gateway.ordersPerSecond")).isEqualTo(200);
        assertThat(figures.get("gateway.order.p50")).isPositive();
        assertThat(figures.get("gateway.handover.p50")).isPositive();
        assertThat(figures.get("gateway.bytesUntilSent")).isPositive();
        assertThat(figures).containsKeys("gateway.idle.bytesPerPoll", "gateway.idle.bytesPerSecond");
    }

    /** The exit code is part of it: no client missed an event. */
    @Test
    @Timeout(value = 120, unit = TimeUnit.SECONDS)
    void shouldMeasureTheStream() {
        final Map<String, Double> figures = run("stream", "--quick", "--json");

        assertThat(figures.get("stream.clients")).isEqualTo(5);
        assertThat(figures.get("stream.eventsPerSecond")).isPositive();
        assertThat(figures.get("stream.p50Millis")).isPositive();
        assertThat(figures.get("stream.p99Millis")).isGreaterThanOrEqualTo(figures.get("stream.p50Millis"));
    }

    /** The exit code is part of it: the audit was clean. */
    @Test
    @Timeout(value = 180, unit = TimeUnit.SECONDS)
    void shouldMeasureFailover(@TempDir Path directory) throws IOException {
        final Map<String, Double> figures =
                run("failover", "--init", "--kills", "1", "--data-dir=" + directory, "--json");

        assertThat(Files.readString(directory.resolve("deployment.conf"))).containsPattern("durability ?= ?forced");
        assertThat(figures.get("failover.p50Millis")).isPositive();
        // 0, where a busy machine looked only when the election was over.
        assertThat(figures.get("failover.election.p50Millis")).isNotNegative();
        assertThat(figures.get("failover.feed.p50Millis")).isPositive();
        assertThat(figures.get("failover.orders")).isGreaterThan(50);
    }

    @Test
    @Timeout(value = 180, unit = TimeUnit.SECONDS)
    void shouldMeasureBackstops() {
        assertThat(run("backstop", "--quick", "--json").get("backstop.p50Millis"))
                .isPositive();
    }

    /** As above, the exit code says that the audit was clean. */
    @Test
    @Timeout(value = 180, unit = TimeUnit.SECONDS)
    void shouldMeasureACell() {
        final Map<String, Double> figures = run("cell", "--quick", "--json");

        assertThat(figures.get("cell.tickToOrder.p50Millis")).isPositive();
        assertThat(figures.get("cell.echo.p50Millis")).isPositive();
        assertThat(figures)
                .containsKeys(
                        "cell.hop.feed.p50Millis",
                        "cell.hop.cluster.p50Millis",
                        "cell.hop.gateway.p50Millis",
                        "cell.hop.venue.p50Millis");
        for (String process : new String[] {"desk", "feed", "gateway", "node", "venue"}) {
            assertThat(figures.get("cell." + process + ".cores")).as(process).isPositive();
        }
    }

    @Test
    @Timeout(value = 120, unit = TimeUnit.SECONDS)
    void shouldMeasureMarketData() {
        final Map<String, Double> figures = run("data", "--quick", "--json");

        for (String kind : new String[] {"candles", "trades", "quotes"}) {
            final double bytes = figures.getOrDefault("data." + kind + ".bytes", 0.0);
            assertThat(figures.get("data." + kind + ".convertedBytes")).isBetween(1.0, bytes / 4);
            assertThat(figures.get("data." + kind + ".asSaved")).isPositive();
            assertThat(figures.get("data." + kind + ".converted")).isPositive();
        }
    }

    @Test
    @Timeout(value = 120, unit = TimeUnit.SECONDS)
    void shouldMeasureBacktests() {
        final Map<String, Double> figures = run("backtest", "--quick", "--json");

        assertThat(figures)
                .containsKeys(
                        "backtest.quotes",
                        "backtest.quotes.engineRatio",
                        "backtest.exchanges.ratio",
                        "backtest.trades",
                        "backtest.candles",
                        "backtest.candles.ta4j",
                        "backtest.candles.onlyRead",
                        "backtest.candles.timesAsFastAsTa4j",
                        "backtest.portfolio.singleInstrumentRatio",
                        "backtest.metered.emarsi",
                        "backtest.metered.rotation",
                        "backtest.search.twoCoreRatio")
                .allSatisfy((name, figure) -> assertThat(figure).isPositive());
    }

    @Test
    @Timeout(value = 120, unit = TimeUnit.SECONDS)
    void shouldMeasureTheFeed() {
        final Map<String, Double> figures = run("feed", "--quick", "--json");

        assertThat(figures)
                .containsKeys("feed.frames", "feed.levels", "feed.jackson.frames", "feed.timesAsFastAsJackson")
                .allSatisfy((name, figure) -> assertThat(figure).isPositive());
    }

    /** The exit code is part of it: the audit of all four accounts was clean. */
    @Test
    @Timeout(value = 180, unit = TimeUnit.SECONDS)
    void shouldMeasureScale() {
        final Map<String, Double> figures = run("scale", "--quick", "--json");

        assertThat(figures)
                .containsKeys(
                        "scale.sustainedInputsPerSecond",
                        "scale.storedBytesPerEvent",
                        "scale.at500.conflatedPerSecond");
        assertThat(figures.get("scale.at500.logBytesPerInput")).isPositive();
        assertThat(figures.get("scale.at500.cpuMicrosPerEvent")).isPositive();
        assertThat(figures.get("scale.at500.node.residentMegabytes")).isPositive();
    }

    @Test
    @Timeout(value = 120, unit = TimeUnit.SECONDS)
    void shouldCompareOrderThroughput() {
        assertThat(run("orders", "--quick", "--json"))
                .containsKeys("orders.lockstep", "orders.exchangeCore", "orders.ratio", "orders.limited.ratio")
                .allSatisfy((name, figure) -> assertThat(figure).isPositive());
    }

    /** Every line of the output must be a figure. */
    private static Map<String, Double> run(String... arguments) {
        final StringWriter out = new StringWriter();
        final int status =
                BenchMain.commandLine().setOut(new PrintWriter(out, true)).execute(arguments);
        assertThat(status).isZero();
        final Map<String, Double> figures = new TreeMap<>();
        out.toString().lines().forEach(line -> {
            final Matcher figure = FIGURE.matcher(line);
            assertThat(figure.matches()).as(line).isTrue();
            figures.put(figure.group(1), Double.valueOf(figure.group(2)));
        });
        return figures;
    }

    @Test
    void shouldLoadTheTradesPage() {
        assumeTrue(Chromium.find() != null, "there is no chromium on the PATH");
        assertThat(run("trades", "--quick", "--json"))
                .containsEntry("trades.closed", 100.0)
                .containsKey("trades.medianLoadMillis");
    }
}
