package io.lockstep.cell.training;

import io.lockstep.backtest.BacktestMain;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.agrona.IoUtil;
import picocli.CommandLine;

/** Adds a backtest on candles to the AOT cache, because a short one otherwise spends most of its time warming up. */
final class TrainingBacktest {
    private static final int CANDLES = 5_000;
    private static final long START_MS = 1_704_067_200_000L;
    private static final long HOUR_MS = 3_600_000;

    /** The strategy loses on these candles. Without funds, it would train the rejections and log each one. */
    private static final int CAPITAL = 1_000_000;

    private static final String BOT = """
            from lockstep import Bot


            class Training(Bot):
                symbols = ["BTCUSDT"]
                timeframe = "1h"

                def on_bar(self, bar):
                    self.target_weight(bar.symbol, 0.5 if bar.time.hour < 18 else 0, because={"close": bar.close})
            """;

    private static final String FREQTRADE_STRATEGY = """
            from freqtrade.strategy import IStrategy

            class Training(IStrategy):
                timeframe = "1h"
                stoploss = -0.02
                minimal_roi = {"0": 0.03, "300": 0.01}
                trailing_stop = True

                def populate_entry_trend(self, frame, metadata):
                    return frame.assign(enter_long=frame.date.dt.hour == 0, enter_tag="midnight")

                def populate_exit_trend(self, frame, metadata):
                    return frame.assign(exit_long=frame.date.dt.hour == 6)
            """;

    private TrainingBacktest() {}

    static void run(Path directory) throws IOException {
        final StringJoiner candles = new StringJoiner(",", "[", "]");
        final List<String> rows = new ArrayList<>(List.of("time,open,high,low,close,volume"));
        for (int i = 0; i < CANDLES; i++) {
            final double open = price(i);
            final double close = price(i + 1);
            final List<Number> candle =
                    List.of(START_MS + i * HOUR_MS, open, Math.max(open, close), Math.min(open, close), close, 500.125);
            candles.add(candle.toString());
            rows.add(Instant.ofEpochMilli(START_MS + i * HOUR_MS)
                    + candle.stream().skip(1).map(each -> "," + each).collect(Collectors.joining()));
        }
        final Path file = Files.writeString(directory.resolve("BTC_USDT_USDT-1h-futures.json"), candles.toString());
        final int exitCode =
                backtest("--strategy=momentum", "--source=" + file, "--capital=" + CAPITAL, "--no-progress");
        final Path bot = directory.resolve("Training.py");
        runBot(bot, FREQTRADE_STRATEGY, Files.move(file, directory.resolve("BTC_USDT-1h.json")), "--json");
        final Path folder = Files.createDirectory(directory.resolve("spot"));
        Files.write(folder.resolve("BTCUSDT.csv"), rows);
        runBot(bot, BOT, folder, "--no-progress");
        if (exitCode != 0) {
            throw new IOException("its backtest ended with exit code " + exitCode);
        }
    }

    /** Needs Python with pandas. Without it, the cache only lacks the classes that bots use. */
    private static void runBot(Path bot, String code, Path source, String option) throws IOException {
        Files.writeString(bot, code);
        if (backtest("--bot=" + bot, "--source=" + source, option) != 0) {
            System.err.println("the training run continues without a Python bot");
        }
        Files.delete(bot);
        IoUtil.delete(source.toFile(), false);
    }

    private static int backtest(String... arguments) {
        return new CommandLine(new BacktestMain())
                .setOut(new PrintWriter(Writer.nullWriter()))
                .execute(arguments);
    }

    private static double price(int hour) {
        return Math.rint(400_000 + 20_000 * Math.sin(hour / 5.0)) / 10;
    }
}
