package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every command of the getting-started pages, in the order of a reader. Demos are headless and shorter, and nothing is
 * downloaded: {@code DownloadTest} runs that command against a stand-in.
 */
@Tag("slow")
final class GettingStartedTest {
    private static final Instant START = Instant.parse("2021-04-01T00:00:00Z");
    private static final int HOURS = 3 * 366 * 24;
    private static final String PAIR = TurnsStrategy.SOURCE
            .replace("submit(shard", "submit(context.otherShard()")
            .replace("shard.position()", "context.otherShard().position()")
            .replace("shard.book()", "context.otherShard().book()");
    private static final String MY_CELL = """
        cell.strategies = [{ id = 1, name = my-trend, kind = trend, shards = [1, 3], parameters = {}, start = true }]
        """;

    private static final String ADDED_STRATEGY = """

        cell.strategies += { id = 6, name = my-trend, kind = trend, shards = [0, 2], parameters = { weight = "15%" }, start = true }
        """;

    @TempDir
    private Path home;

    @SuppressWarnings("NullAway.Init")
    private ManualShell shell;

    private @Nullable Process runningDemo;

    @BeforeEach
    void createShell() throws IOException {
        assumeTrue(
                System.getProperty("java.class.path").matches(".*backtest-[0-9.]+jar.*"),
                "strategy build needs the modules' jars: run ./lockstep test");
        shell = new ManualShell(home);
    }

    @AfterEach
    void stopDemo() throws InterruptedException {
        if (runningDemo != null) {
            final List<ProcessHandle> children = runningDemo.descendants().toList();
            ManualShell.kill(runningDemo);
            runningDemo.waitFor(1, TimeUnit.MINUTES);
            children.forEach(
                    child -> child.onExit().orTimeout(1, TimeUnit.MINUTES).join());
        }
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void shouldBuildAStrategyAndRunTheDemo() throws IOException, InterruptedException {
        buildStrategy();
        runDemoCommand("lockstep demo");
    }

    @Test
    @Tag("long")
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void shouldRunEveryCommand() throws IOException, InterruptedException {
        buildStrategy();
        shell.run("lockstep strategy new rotation --template rotation && lockstep strategy build rotation", 0);
        for (final String command : ManualShell.commands("start/demo.md")) {
            runDemoCommand(command);
        }
        Files.copy(home.resolve("data/rotation/cell.conf"), home.resolve("my-cell.conf"));
        Files.writeString(home.resolve("my-cell.conf"), ADDED_STRATEGY, StandardOpenOption.APPEND);
        for (final String command : strategyCommands(true)) {
            final String options = " --config data/rotation/operator.conf --set timeout=2m";
            final String onDemo = command.replace("strategy deploy", "strategy deploy --offline" + options)
                    .replace("lockstep command", "lockstep command" + options);
            assertThat(shell.run(onDemo, 0)).contains("trend");
        }
        stopDemo();
        prepareBacktests();
        for (final String command : ManualShell.commands("research/backtest.md")) {
            runBacktestCommand(command);
        }
        assertThat(home.resolve("result")).isNotEmptyDirectory();
    }

    private void buildStrategy() throws IOException, InterruptedException {
        writeCandles("BTCUSDT", 40_000, 0);
        writeCandles("ETHUSDT", 2_000, 1);
        for (final String command : strategyCommands(false)) {
            shell.run(command, 0);
        }
    }

    private static List<String> strategyCommands(boolean needsCell) throws IOException {
        return ManualShell.commands("strategies/strategy.md").stream()
                .filter(command -> command.matches(".* (strategy deploy|command) .*") == needsCell)
                .toList();
    }

    private void runDemoCommand(String command) throws IOException, InterruptedException {
        if (command.equals("lockstep demo")) {
            assertThat(shell.run(command + " --headless --for 5s --gateways 1 --data-dir data/first", 0))
                    .contains("paper trading: synthetic market")
                    .contains("0 duplicate, 0 lost, 0 invented");
            assertThat(shell.run("lockstep archive log --data-dir data/first", 0))
                    .contains("DAILY_LOSS_UNITS", "DRAWDOWN_UNITS");
        } else if (command.contains("--headless")) {
            assertThat(shell.run(
                            command.replace("20s", "4s").replace("30s", "10s").replace("60s", "20s"), 0))
                    .contains("leader killed", "order gateway killed", "0 duplicate, 0 lost, 0 invented");
        } else if (command.contains("--strategy-jar")) {
            startDemo(command + " --headless --for 1h --gateways 1");
        } else if (command.contains("strategy deploy")) {
            deploy(command);
        } else if (command.contains("| dd ")) {
            assertThat(shell.run(command, 1)).contains("member 1, position", "NOT all agree");
        } else if (command.contains("--order 42")) {
            assertThat(shell.run(command, 0)).containsPattern("> (order|rejected) 42\\b");
        } else {
            assertThat(shell.run(command, 0)).contains("all agree");
        }
    }

    private void startDemo(String command) throws IOException {
        final Path output = home.resolve("demo.txt");
        final Process demo = shell.start(command, output);
        runningDemo = demo;
        final long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(ManualShell.TIMEOUT_MINUTES);
        while (!Files.readString(output).matches("(?s).*(\\btrading\n|no order yet).*")) {
            assertThat(demo.isAlive() && deadlineNs - System.nanoTime() > 0)
                    .as("the demo did not start trading:%n%s", Files.readString(output))
                    .isTrue();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
    }

    private void deploy(String command) throws IOException, InterruptedException {
        assertThat(shell.run(command + " --set timeout=2m", 0)).contains("member 0: ", "member 1: ", "member 2: ");
    }

    private void prepareBacktests() throws IOException, InterruptedException {
        shell.run("cp trend/target/trend.jar my.jar; cp candles/BTCUSDT-1h.csv .", 0);
        TurnsStrategy.jar(home, "pair-z", PAIR);
        Files.writeString(
                home.resolve("my-cell.conf"),
                Files.readString(ManualShell.ROOT.resolve("ops/config/cell.conf")) + MY_CELL);
    }

    private void runBacktestCommand(String command) throws IOException, InterruptedException {
        if (command.contains("data download")) {
            shell.run("lockstep data import --venue binance --market spot candles", 0);
        } else if (command.contains("okx:")) {
            importPerpetuals("binance", "0.0001");
            importPerpetuals("okx", "0.001");
            shell.run(command, 0);
        } else if (command.contains("--deployment")) {
            shell.run("mkdir trading; cd trading; lockstep init; " + command, 0);
        } else {
            final LocalDate today = LocalDate.now(ZoneOffset.UTC);
            shell.run(
                    command.replaceFirst(
                            "--source data/paper --from \\S+ --before \\S+",
                            "--source data/trial/node-0 --from " + today.minusDays(1) + " --before "
                                    + today.plusDays(1)),
                    0);
        }
    }

    private void importPerpetuals(String exchange, String fundingRate) throws IOException, InterruptedException {
        final List<String> lines = new ArrayList<>(List.of("timestamp,funding_rate"));
        for (int hour = 0; hour < HOURS; hour += 8) {
            lines.add(START.plusSeconds(3_600L * hour) + "," + fundingRate);
        }
        Files.write(Files.createDirectory(home.resolve(exchange)).resolve("BTCUSDT-funding.csv"), lines);
        shell.run("lockstep data import --venue %1$s --market linear candles %1$s".formatted(exchange), 0);
    }

    /** Hourly candles from April 2021 to April 2024, in waves of three weeks with noise. */
    private void writeCandles(String symbol, double level, int seed) throws IOException {
        final List<String> lines = new ArrayList<>(List.of("timestamp,open,high,low,close,volume"));
        final Random noise = new Random(seed);
        double open = level;
        for (int hour = 0; hour < HOURS; hour++) {
            final double close = level * (1 + 0.1 * Math.sin(seed + hour / 80.0) + 0.01 * noise.nextGaussian());
            lines.add(String.format(
                    Locale.ROOT,
                    "%s,%.2f,%.2f,%.2f,%.2f,1000",
                    START.plusSeconds(3_600L * hour),
                    open,
                    Math.max(open, close) * 1.001,
                    Math.min(open, close) * 0.999,
                    close));
            open = close;
        }
        Files.write(Files.createDirectories(home.resolve("candles")).resolve(symbol + "-1h.csv"), lines);
    }
}
