package io.lockstep.cell.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.archivetools.ArchiveMain;
import io.lockstep.backtest.project.StrategyMain;
import io.lockstep.cell.CellFiles;
import io.lockstep.cell.CellReport;
import io.lockstep.cell.ChildProcess;
import io.lockstep.cell.TradingCell;
import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.history.cache.HistoryCache;
import io.lockstep.history.cache.Interval;
import io.lockstep.history.cache.Row;
import io.lockstep.history.cache.Series;
import io.lockstep.history.cache.SeriesWriter;
import io.lockstep.history.cache.Symbol;
import io.lockstep.history.cache.TimeRange;
import io.lockstep.services.ChildOutput;
import io.lockstep.services.JarBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The demo with the rotation template. */
final class PortfolioDemoTest {
    private static final List<String> COINS = List.of("BTCUSDT", "ETHUSDT", "SOLUSDT", "BNBUSDT", "XRPUSDT");

    @TempDir
    private Path folder;

    private static String succeed(CommandLine command, Object... words) {
        final StringWriter text = new StringWriter();
        final int exitCode = command.setOut(new PrintWriter(text))
                .setErr(new PrintWriter(text))
                .execute(Stream.of(words).map(Object::toString).toArray(String[]::new));
        assertThat(exitCode).as(text.toString()).isZero();
        return text.toString();
    }

    private Path rotation(String version, String from, String to) throws IOException {
        final Path project = folder.resolve(version);
        succeed(StrategyMain.commandLine(), "new", "rotation", "--template", "rotation", "--folder", project);
        final Path source = project.resolve("src/main/java/strategies/Rotation.java");
        Files.writeString(source, Files.readString(source).replace(from, to));
        JarBuilder.compile(project.resolve("src/main/java"), project.resolve("classes"), List.of());
        JarBuilder.pack(project.resolve("classes"), project.resolve("rotation.jar"));
        return project.resolve("rotation.jar");
    }

    /** Forty days in which each coin rises faster than the one before it. */
    private void fillCache(Path cache) throws IOException {
        final TimeRange days = new TimeRange(19_000 * TimeRange.DAY_MS, 19_040 * TimeRange.DAY_MS);
        for (final String coin : COINS) {
            final Series series = Series.candles("binance", Symbol.parse(coin + ".spot"), Interval.parse("1d"));
            try (SeriesWriter writer = new HistoryCache(cache).writer(series)) {
                writer.addComplete(
                        days,
                        LongStream.range(0, 40)
                                .<Row>mapToObj(day -> {
                                    final BigDecimal price =
                                            BigDecimal.valueOf(1_000 + day * 10 * (1 + COINS.indexOf(coin)));
                                    return new Row.Candle(
                                            days.fromMs() + day * TimeRange.DAY_MS,
                                            price,
                                            price,
                                            price,
                                            price,
                                            BigDecimal.ONE,
                                            BigDecimal.ZERO);
                                })
                                .toList());
            }
        }
    }

    private DemoOptions options(String line) throws IOException {
        final CommandLine command = DemoMain.commandLine();
        command.parseArgs(("--headless --for 1h --data-dir " + Files.createTempDirectory(folder, "demo") + " " + line)
                .split(" "));
        return command.<DemoMain>getCommand().options();
    }

    private static List<String> held(TradingCell trading) {
        return trading.observer().view().shards().stream()
                .filter(shard -> new BigDecimal(shard.position()).signum() > 0)
                .map(shard -> shard.name().replaceFirst("USDT.*", ""))
                .toList();
    }

    private static String kind(TradingCell trading) {
        return trading.observer()
                .ask(host -> Objects.requireNonNull(host.state().strategies().find(1))
                        .kind());
    }

    private static void addInstrument(Path cellFile, Path deployment) throws IOException {
        Files.writeString(
                cellFile,
                Files.readString(cellFile)
                        .replace(
                                "instruments = [",
                                "instruments = [\n{ id = 5, venue = BINANCE_SPOT, symbol = ADAUSDT }")
                        .replaceFirst(
                                "\\{ id = 0, account = 0, instrument = 0,(.*)",
                                "$0\n{ id = 5, account = 0, instrument = 5,$1"));
        // The feed watches the deployment file, in which a later section overrides an earlier one.
        Files.writeString(deployment, Files.readString(cellFile), StandardOpenOption.APPEND);
    }

    @Test
    @Tag("slow")
    void shouldWarmUpAndKeepPositionsThroughALeaderKillAndAnUpgrade() throws IOException, InterruptedException {
        final Path cache = folder.resolve("cache");
        fillCache(cache);
        final Path upgrade = rotation("second", "place, top.get()", "place, top.get() + 1");
        final DemoOptions options =
                options("--gateways 1 --source synthetic:SOLUSDT,BNBUSDT,XRPUSDT,ADAUSDT --set invested=0.5"
                        + " --cache " + cache + " --strategy-jar " + rotation("first", "", ""));
        final Path data = options.dataDir();
        try (DemoRun run = new DemoRun(options)) {
            final TradingCell trading = run.trading();
            IoUtil.delete(cache.toFile(), false);
            trading.await("the two strongest coins", () -> held(trading).equals(List.of("BNB", "XRP")));
            final String first = kind(trading);

            trading.killLeader().start();
            trading.await(
                    "three members",
                    () -> trading.leader() != null
                            && trading.cell().status().stream()
                                    .allMatch(member -> member.role().matches("LEADER|FOLLOWER")));
            addInstrument(trading.cell().cellFile(), trading.cell().deployment().file());
            assertThat(succeed(
                            StrategyMain.commandLine(),
                            "deploy",
                            upgrade,
                            "--config",
                            data.resolve("operator.conf"),
                            "--set",
                            "timeout=2m",
                            "--cell",
                            data.resolve("cell.conf"),
                            "--offline",
                            "--cache",
                            cache))
                    .contains("member 0: stored rotation@", "member 1: stored", "member 2: stored");
            trading.await("the new version", () -> !kind(trading).equals(first));
            trading.await(
                    "the new instrument",
                    () -> trading.observer().view().shards().stream()
                            .anyMatch(shard -> shard.name().startsWith("ADA")
                                    && shard.feed().equals("SYNCED")));
            assertThat(held(trading)).containsExactly("BNB", "XRP");

            // A resume calls onStart. The new version can rank a third coin only if it has inherited the bars.
            trading.commands().tell("rotation", StrategyAction.PAUSE);
            trading.commands().tell("rotation", StrategyAction.RESUME);
            trading.await("a third coin", () -> held(trading).equals(List.of("SOL", "BNB", "XRP")));
            final CellReport report = run.finish();
            assertThat(report.isGood()).as(report.summary()).isTrue();
        }
        assertThat(ChildOutput.of(ChildProcess.command(
                        "-Xmx256m", ArchiveMain.class.getName(), List.of("verify", "--data-dir", data.toString()))))
                .contains("all agree");
    }

    @Test
    void shouldBuildTheCellFromTheOptions() throws IOException {
        final DemoOptions options = options("--strategy-jar " + rotation("jar", "", "")
                + " --symbols sol/usdt,ETHUSDT.usdm --capital 500USDT --limit max-position=2 --limit drawdown=50");
        assertThat(options.source()).isEqualTo("synthetic:SOLUSDT");
        assertThat(options.choice().venueSettings()).contains("balances.USDT=500");
        assertThat(options.choice().cellLimits()).isEqualTo(Map.of("drawdown", "50"));
        final CellConfig cell = Objects.requireNonNull(options.choice().cell());
        assertThat(cell.shards())
                .extracting(shard -> shard.accountId() + " " + shard.limits().maxPosition())
                .containsExactly("0 2", "1 2");

        CellFiles.save(cell, folder);
        assertThat(options("--cell " + folder.resolve("cell-custom.conf"))
                        .choice()
                        .cell())
                .isEqualTo(cell);
        assertThat(options("--seed 2").choice()).isEqualTo(DemoCellOptions.Choice.DEFAULT);
        assertThatThrownBy(() -> options("--limit speed=1")).hasMessageContaining("max-order-notional");
        assertThatThrownBy(() -> options("--capital 0")).hasMessageContaining("must be a positive number");
        assertThatThrownBy(() -> options("--symbols BTCUSDT")).hasMessage("--symbols needs --strategy-jar or --bot");
    }

    @Test
    void shouldWriteTheDailyLossIntoTheCellFile() throws IOException {
        final DemoOptions options = options("--limit daily-loss=900");

        assertThat(CellFiles.load(options.saveCell(), options.dataDir()).limits())
                .hasEntrySatisfying(
                        "daily-loss", limit -> assertThat(limit.value()).isEqualTo("900"));
    }

    @Test
    void shouldSetNoLossLimitAcrossQuoteAssets() throws IOException {
        final Path file = Files.writeString(
                folder.resolve("mixed.conf"),
                "cell.instruments = [{ id = 0, venue = BINANCE_SPOT, symbol = BTCUSDT }, { id = 2, venue = BINANCE_SPOT, symbol = ETHBTC }]");

        assertThat(options("--cell " + file).harness().cellLimits(BigDecimal.TEN))
                .doesNotContainKey("daily-loss");
        assertThat(options("--venue okx --limit max-orders=9").harness().cellLimits(BigDecimal.TEN))
                .containsKey("daily-loss");
    }

    @Test
    void shouldReportANewRejectionAtOnceAndRepetitionsRarely() {
        final List<String> events = new ArrayList<>();
        final RejectionReporter reporter = new RejectionReporter(events::add);
        for (long second = 0; second < 20; second++) {
            reporter.update(Map.of("BALANCE", Math.min(second + 1, 3)), TimeUnit.SECONDS.toNanos(second));
        }
        assertThat(events).hasSize(2).allMatch(event -> event.startsWith("order rejected: BALANCE, "));
        assertThat(events.getLast()).endsWith("(3 so far)");
    }
}
