package io.lockstep.benchmarks.python;

import io.lockstep.backtest.bot.BotBacktest;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Sources;
import io.lockstep.backtest.result.Result;
import io.lockstep.backtest.run.Backtest;
import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.Plan;
import io.lockstep.benchmarks.measure.Figures;
import io.lockstep.benchmarks.measure.Median;
import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.packed.PackedFile;
import io.lockstep.marketfiles.text.TextOptions;
import io.lockstep.python.Python;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.venue.exchange.order.Fees;
import io.lockstep.venue.exchange.request.Latency;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

/** Measures moving-average bots beside their peers. Neither side counts Python's start. */
final class BotBacktestBench {
    private static final long FIRST_OPEN_MS = 946_684_800_000L;
    private static final long HOUR_MS = 3_600_000;
    private static final long LATENCY_NS = 3_000_000;
    private static final long CAPITAL_UNITS = 1_000_000_000_000L;
    private static final int WARM_UP_BARS = 49;

    private final Path folder;
    private final int bars;
    private final int warmUpRounds;
    private final Path text;
    private final Path packed;

    BotBacktestBench(Path folder, boolean isQuick) throws IOException {
        this.folder = folder;
        bars = isQuick ? 2_000 : 200_000;
        warmUpRounds = isQuick ? 0 : 3;
        text = Files.createDirectories(folder.resolve("spot")).resolve("BTCUSDT-1h.csv");
        packed = folder.resolve("candles" + PackedFile.SUFFIX);
        writeCandles();
        try (EventSource source = MarketFiles.open(List.of(text), TextOptions.NONE)) {
            PackedFile.write(source, packed, _ -> {});
        }
    }

    /** A random walk with an hourly volatility of 0.5 %, drawn weakly to its first price. */
    private void writeCandles() throws IOException {
        final Random random = new Random(1);
        try (BufferedWriter out = Files.newBufferedWriter(text)) {
            out.write("timestamp,open,high,low,close,volume\n");
            double logPrice = 0;
            long open = 4_000_000;
            for (int i = 0; i < bars; i++) {
                logPrice = 0.9999 * logPrice + 0.005 * random.nextGaussian();
                final long close = Math.round(4_000_000 * Math.exp(logPrice));
                out.write(FIRST_OPEN_MS + i * HOUR_MS + ",");
                for (final long cents :
                        new long[] {open, Math.max(open, close) + 500, Math.min(open, close) - 500, close}) {
                    out.write(BigDecimal.valueOf(cents, 2) + ",");
                }
                out.write(BigDecimal.valueOf(100_000_000 + random.nextInt(100_000_000), 5) + "\n");
                open = close;
            }
        }
    }

    /** Returns bars per second. */
    @FunctionalInterface
    private interface Rate {
        double measure() throws IOException, InterruptedException;
    }

    void run(Figures figures, int rounds) throws IOException, InterruptedException {
        for (final String resource : List.of("cross.py", "entries.py", "bare_loop.py", "peers.py")) {
            copy(resource);
        }
        compare(figures, rounds, "python.backtest", () -> backtest("cross.py"), "bareLoop", () -> bareLoop("Cross"));
        compare(
                figures,
                rounds,
                "python.backtest.eventByEvent",
                () -> backtest("entries.py:Callbacks"),
                "bareLoop",
                () -> bareLoop("Callbacks"));
        if (!Python.isAvailable("pandas")) {
            figures.say("python.signals", "not measured: it needs pandas");
            return;
        }
        final StrategyFactory twin = (_, context) -> new HostedStrategy(context, CrossingTwin::new);
        compare(figures, rounds, "python.signals", () -> backtest("entries.py:Columns"), "java", () -> backtest(twin));
        if (warmUpRounds > 0) {
            python("peers", text.toString())
                    .lines()
                    .map(line -> line.split(" ", -1))
                    .forEach(words -> figures.add(words[0], Double.parseDouble(words[1]), words[2]));
        }
    }

    /** The two sides take turns, so that a change in the machine's speed affects both. */
    private void compare(Figures figures, int rounds, String name, Rate bot, String peerName, Rate peer)
            throws IOException, InterruptedException {
        final double[] own = new double[rounds];
        final double[] other = new double[rounds];
        for (int round = -warmUpRounds; round < rounds; round++) {
            own[Math.max(0, round)] = bot.measure();
            other[Math.max(0, round)] = peer.measure();
        }
        final double[] ratios = new double[rounds];
        Arrays.setAll(ratios, round -> own[round] / other[round]);
        figures.add(name, Median.of(own), "bars/s");
        figures.add(name + "." + peerName, Median.of(other), "bars/s");
        figures.add(name + "." + peerName + "Ratio", Median.of(ratios), "ratio");
    }

    private void copy(String resource) throws IOException {
        try (InputStream in = Objects.requireNonNull(BotBacktestBench.class.getResourceAsStream(resource))) {
            Files.write(folder.resolve(resource), in.readAllBytes());
        }
    }

    private double backtest(String file) throws IOException {
        return backtest(new BotBacktest(folder.resolve(file), null));
    }

    private double backtest(StrategyFactory bot) throws IOException {
        final long beganNs = System.nanoTime();
        final PastMarket market = Sources.open(List.of(packed.toString()), List.of());
        final Plan plan = new Plan(
                PlainCell.portfolio(market.instruments(), "python", "cross", market.pauseNs()),
                Map.of(),
                bot,
                new Fees(200, 200, 200, 200),
                new Latency.Bounds(LATENCY_NS, 0, LATENCY_NS, 0),
                Map.of("USDT", CAPITAL_UNITS));
        final Result result = Backtest.play(market, List.of(plan), Backtest.Span.ALL, _ -> {}, (_, _, _) -> {})
                .getFirst();
        final long durationNs = System.nanoTime() - beganNs;
        if (result.dealing().fills() == 0) {
            throw new IOException("the bot had no fills, so there is nothing to measure");
        }
        return (bars - WARM_UP_BARS) * 1e9 / durationNs;
    }

    private double bareLoop(String bot) throws IOException, InterruptedException {
        return Double.parseDouble(python("bare_loop", text.toString(), bot));
    }

    private String python(String module, String... arguments) throws IOException, InterruptedException {
        final ProcessBuilder command = Python.command(module, arguments).redirectError(ProcessBuilder.Redirect.INHERIT);
        command.environment().merge("PYTHONPATH", folder.toString(), (others, own) -> own + ":" + others);
        final Process process = command.start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(module + ".py exited with code " + process.exitValue());
        }
        return output;
    }
}
