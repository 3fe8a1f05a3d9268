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

/** Measures the manual's moving-average bot, which rebalances on about half of all bars. Neither side counts Python's start. */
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

    /** The two sides take turns, so that a change in the machine's speed affects both. */
    void run(Figures figures, int rounds) throws IOException, InterruptedException {
        final Path bot = copy("cross.py");
        copy("bare_loop.py");
        for (int round = 0; round < warmUpRounds; round++) {
            backtest(bot);
        }
        final double[] backtest = new double[rounds];
        final double[] bare = new double[rounds];
        for (int round = 0; round < rounds; round++) {
            backtest[round] = backtest(bot);
            bare[round] = bareLoop();
        }
        final double[] ratios = new double[rounds];
        Arrays.setAll(ratios, round -> backtest[round] / bare[round]);
        figures.add("python.backtest", Median.of(backtest), "bars/s");
        figures.add("python.backtest.bareLoop", Median.of(bare), "bars/s");
        figures.add("python.backtest.bareLoopRatio", Median.of(ratios), "ratio");
        // A callback for fills makes the engine wait for Python at each event.
        final Path waiting = Files.writeString(
                folder.resolve("waiting.py"), Files.readString(bot) + "\n    def on_fill(self, fill):\n        pass\n");
        figures.add("python.backtest.eventByEvent", backtest(waiting), "bars/s");
    }

    private Path copy(String resource) throws IOException {
        try (InputStream in = Objects.requireNonNull(BotBacktestBench.class.getResourceAsStream(resource))) {
            return Files.write(folder.resolve(resource), in.readAllBytes());
        }
    }

    private double backtest(Path file) throws IOException {
        final BotBacktest bot = new BotBacktest(file, null);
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

    private double bareLoop() throws IOException, InterruptedException {
        final ProcessBuilder command =
                Python.command("bare_loop", text.toString()).redirectError(ProcessBuilder.Redirect.INHERIT);
        command.environment().merge("PYTHONPATH", folder.toString(), (others, own) -> own + ":" + others);
        final Process process = command.start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException("the bare Python loop exited with code " + process.exitValue());
        }
        return Double.parseDouble(output);
    }
}
