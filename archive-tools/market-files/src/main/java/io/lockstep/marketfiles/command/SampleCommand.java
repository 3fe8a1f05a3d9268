package io.lockstep.marketfiles.command;

import io.lockstep.codecs.Release;
import io.lockstep.marketfiles.MarketFiles;
import io.lockstep.marketfiles.SampleCandles;
import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.text.TextTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./lockstep data sample}. */
@Command(
        name = "sample",
        mixinStandardHelpOptions = true,
        version = Release.NAME,
        header = "Generates synthetic candles, to try backtests without a download.",
        description =
                "The prices are a random walk from 2024-01-01, and the same options always give the same files. Backtests label results on them as synthetic. An earlier sample in the folder is replaced.",
        footer = {
            "",
            "Example: lockstep data sample candles --interval 5m --days 60",
            "",
            "Exit codes: 0 done, 2 invalid options, or the files cannot be written."
        })
final class SampleCommand implements Callable<Integer> {
    @Parameters(paramLabel = "FOLDER", description = "Where to write the CSV files. It must hold no other files.")
    private Path folder = Path.of("");

    @Option(
            names = {"--symbol", "--symbols"},
            split = ",",
            paramLabel = "SYMBOL",
            defaultValue = "BTCUSDT,ETHUSDT",
            description = "Pairs in USDT (default: ${DEFAULT-VALUE}).")
    private List<String> symbols = List.of();

    @Option(
            names = "--market",
            paramLabel = "MARKET",
            converter = ReadArguments.MarketConverter.class,
            description = "spot, or linear for perpetuals (default: spot).")
    private Market market = Market.SPOT;

    @Option(
            names = "--interval",
            paramLabel = "TIME",
            converter = Converters.OfInterval.class,
            description = "The length of a candle, from 1m to 1d (default: 1h).")
    private Duration interval = Duration.ofHours(1);

    @Option(names = "--days", paramLabel = "N", description = "The length of the period (default: ${DEFAULT-VALUE}).")
    private int days = 366;

    @Option(names = "--seed", paramLabel = "N", description = "Selects the random walk (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Override
    public Integer call() {
        try {
            write(new SampleCandles(seed, interval, days));
            return 0;
        } catch (IOException e) {
            return fail(MarketFiles.message(e));
        } catch (IllegalArgumentException e) {
            return fail(String.valueOf(e.getMessage()));
        }
    }

    private int fail(String message) {
        spec.commandLine().getErr().println("lockstep data sample: " + message);
        return 2;
    }

    private void write(SampleCandles candles) throws IOException {
        if (market == Market.INVERSE) {
            throw new IllegalArgumentException("inverse contracts cannot be backtested: use --market spot or linear");
        }
        final List<String> names =
                symbols.stream().map(SampleCommand::usdtPair).distinct().toList();
        removeEarlierSample();
        final Path target = Files.createDirectories(folder.resolve(market.name().toLowerCase(Locale.ROOT)));
        final PrintWriter out = spec.commandLine().getOut();
        for (final String symbol : names) {
            final Path file = target.resolve(symbol + SampleCandles.MARKER + "csv");
            try (Writer writer = Files.newBufferedWriter(file)) {
                candles.write(symbol, writer);
            }
            out.printf(Locale.ROOT, "%s: %,d synthetic candles%n", file, candles.count());
            out.flush();
        }
    }

    private static String usdtPair(String text) {
        final String symbol = TextTable.symbol(text);
        if (!symbol.matches("[A-Z0-9]{2,12}USDT")) {
            throw new IllegalArgumentException(
                    "a symbol must be a pair in USDT, such as SOLUSDT, but one is \"" + text + '"');
        }
        return symbol;
    }

    /** A backtest merges all files of a folder, so a sample must mix neither with real data nor with another sample. */
    private void removeEarlierSample() throws IOException {
        if (Files.notExists(folder)) {
            return;
        }
        final List<Path> files;
        try (Stream<Path> all = Files.walk(folder.toRealPath())) {
            files = all.filter(file -> !Files.isDirectory(file)
                            && !String.valueOf(file.getFileName()).startsWith("."))
                    .toList();
        }
        if (!Files.isDirectory(folder) || !files.stream().allMatch(SampleCommand::isSample)) {
            throw new IOException(folder + " already holds other data: choose a new folder");
        }
        for (final Path file : files) {
            Files.delete(file);
        }
    }

    private static boolean isSample(Path file) {
        return file.toString().endsWith("USDT" + SampleCandles.MARKER + "csv");
    }
}
