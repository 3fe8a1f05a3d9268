package io.lockstep.backtest;

import io.lockstep.process.options.LastDayOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code ./lockstep backtest}. */
final class Arguments {
    private @Nullable StrategyChoice strategyChoice;

    @Mixin
    final DeploymentArguments deployment = new DeploymentArguments();

    @Option(
            names = "--strategy",
            paramLabel = "KIND|FILE.jar",
            description =
                    "An included strategy (market-maker, momentum, spot-perp, perp-perp) or a jar; FILE.jar:NAME selects one of several. With --cell, the jar or a folder of jars supplies the cell's strategies. With --deployment, one of its strategies by name, or a jar with another version. Optional if --source is a cell's data directory.")
    @Nullable
    String strategy;

    @Mixin
    final BotArguments bot = new BotArguments();

    @Option(
            names = "--worker",
            paramLabel = "FILE.py",
            description = "Run the calculations that the strategy requests with the functions of this Python file.")
    @Nullable
    Path worker;

    @Option(
            names = "--source",
            arity = "1..*",
            paramLabel = "PATH",
            description =
                    "Market data: files, folders, a quoted glob pattern, or a cell's data directory (default: the history cache).")
    List<String> sources = new ArrayList<>();

    @Option(
            names = {"--symbol", "--symbols"},
            split = ",",
            paramLabel = "SYMBOL",
            description =
                    "The instruments to trade: BTCUSDT, BTCUSDT.spot, BTCUSDT.usdm, or with the exchange, EXCHANGE:BTC/USDT:USDT (default: all of --source).")
    List<String> symbols = new ArrayList<>();

    @Option(
            names = "--pair-list",
            paramLabel = "RULE",
            description =
                    "Select among the instruments again and again, from past candles: \"spot USDT; top 20 by volume\" (default: the bot's own pair list).")
    @Nullable
    String pairList;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description = "Start of trading: 2024-08-08 or 2024-08-08T07:35. UTC unless a zone is given.")
    @Nullable
    String from;

    @Option(names = "--to", paramLabel = "TIME", description = "End of the test, exclusive.")
    @Nullable
    String to;

    @Mixin
    LastDayOptions lastDay = new LastDayOptions();

    @Option(
            names = "--warm-up",
            paramLabel = "DURATION",
            description =
                    "Feed this much data before --from to the strategy without trading, so that its indicators are"
                            + " ready: 30d or 12h. Without --from, the beginning of the data is used.")
    @Nullable
    String warmUp;

    @Option(
            names = "--legs",
            paramLabel = "1|2",
            description =
                    "1 runs a copy of the strategy on each instrument; 2 runs one strategy on two instruments, in the"
                            + " order of --symbol (default: 2 if the strategy uses a second leg).")
    @Nullable
    Integer legs;

    @Option(
            names = {"--param", "--set"},
            paramLabel = "NAME=VALUE",
            description =
                    "A strategy parameter, in the unit that its name ends with: quantityLots=0.01 (base asset), cooldownNs=1s, thresholdPpm=0.1%%. A list or range starts a parameter search: 10,20,40 or 10..50..10. Repeatable.")
    Map<String, String> parameters = new LinkedHashMap<>();

    @Option(
            names = "--capital",
            paramLabel = "AMOUNT",
            description =
                    "Starting balance of each account: 10000, or \"10000 USDT, 0.5 BTC\" (default: 10000; for a cell's data directory, the capital of its accounts)."
                            + ExchangeOption.HELP)
    List<String> capital = new ArrayList<>();

    @Mixin
    final FillArguments fills = new FillArguments();

    @Mixin
    final MarginArguments margin = new MarginArguments();

    @Option(
            names = "--cell",
            paramLabel = "FILE",
            description = "Take instruments, risk limits and strategies from a file like ops/config/cell.conf.")
    @Nullable
    Path cell;

    @Option(names = "--json", description = "Print the result as one JSON object.")
    boolean isJson;

    @Option(
            names = "--report",
            paramLabel = "FOLDER",
            description = "Write report.html, result.json and CSV files to this folder.")
    @Nullable
    Path report;

    /** The exchanges for which an option has a value of its own. */
    Set<String> configuredExchanges() {
        return Stream.of(fills.exchanges(), margin.exchanges(), ExchangeOption.exchanges("--capital", capital))
                .flatMap(each -> each)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Loads its jars only once. */
    StrategyChoice strategyChoice() throws IOException {
        if (strategyChoice == null) {
            strategyChoice = StrategyChoice.parse(strategy);
        }
        return strategyChoice;
    }
}
