package io.lockstep.backtest;

import io.lockstep.backtest.bot.BotBacktest;
import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Sources;
import io.lockstep.backtest.run.CellFile;
import io.lockstep.backtest.run.PlainCell;
import io.lockstep.backtest.run.TrialCell;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.python.BotException;
import io.lockstep.python.BotSpec;
import io.lockstep.python.FreqtradeConfig;
import io.lockstep.statemachine.engine.strategy.Strategy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --bot}, and the instruments and the cell that follow from it. */
final class BotArguments {
    private static final String KIND = "python";

    @Option(
            names = "--bot",
            paramLabel = "FILE.py",
            description =
                    "A Python bot instead of --strategy; FILE.py:CLASS selects one of several. --symbol replaces its symbols. The interpreter is LOCKSTEP_PYTHON (default: python3).")
    private @Nullable Path file;

    @Option(names = FreqtradeConfig.OPTION, paramLabel = "FILE", description = FreqtradeConfig.HELP)
    private @Nullable Path freqtradeConfig;

    private @Nullable BotBacktest loaded;

    /** Opens the market data for the current {@link Arguments#symbols}. */
    @FunctionalInterface
    interface MarketOpener {
        PastMarket open() throws IOException;
    }

    /** Whether an option names the bot or its configuration, which decide its symbols. */
    boolean isGiven() {
        return file != null || freqtradeConfig != null;
    }

    /** Uses a deployment's files where no option names one. */
    void orUse(DeployedCell.Bot deployed) {
        file = file == null ? deployed.file() : file;
        freqtradeConfig = freqtradeConfig == null ? deployed.freqtradeConfig() : freqtradeConfig;
    }

    /** Null without the option. */
    @Nullable
    BotBacktest backtest() throws BotException {
        if (file != null && loaded == null) {
            loaded = load(file);
        }
        return loaded;
    }

    /** While Python imports its libraries, the JVM initialises the engine's classes, which takes about as long. */
    private BotBacktest load(Path bot) throws BotException {
        final FutureTask<BotBacktest> loading = new FutureTask<>(() -> new BotBacktest(bot, freqtradeConfig));
        Thread.ofPlatform().daemon().name("bot-loader").start(loading);
        try {
            TrialCell.construct(List.of(TrialCell.instrument(0, "BTCUSDT")), 1, (_, _) -> new Strategy() {});
            return loading.get();
        } catch (ExecutionException | IOException e) {
            throw e.getCause() instanceof BotException cause
                    ? cause
                    : new BotException("cannot load " + bot + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BotException("interrupted while loading " + bot, e);
        }
    }

    BotSpec.Freqtrade freqtrade() throws BotException {
        final BotBacktest bot = backtest();
        return bot == null ? BotSpec.Freqtrade.NONE : bot.spec().freqtrade();
    }

    /** Takes the symbols, capital and fees from the bot, unless options or a deployment give them. */
    PastMarket open(Arguments options, MarketOpener opener) throws IOException {
        if (file != null && (options.strategy != null || options.legs != null)) {
            throw new IllegalArgumentException("--bot cannot be combined with --strategy or --legs: remove one");
        }
        final BotBacktest bot = backtest();
        if (bot != null && options.deployment.selected() == null) {
            options.capital = ExchangeOption.orDeclared(
                    "--capital", options.capital, bot.spec().capital());
            options.fills.defaultFees(bot.spec().fees());
        } else if (bot == null && freqtradeConfig != null) {
            throw new IllegalArgumentException(FreqtradeConfig.OPTION + " needs --bot");
        }
        if (bot == null || !options.symbols.isEmpty() || bot.spec().symbols().isEmpty()) {
            return opener.open();
        }
        final BotSpec spec = bot.spec();
        options.symbols = spec.symbols();
        final PastMarket market;
        try {
            market = opener.open();
        } catch (IOException e) {
            if (options.sources.isEmpty()) {
                throw new BotException(spec.symbolsLocation() + ": " + e.getMessage(), e);
            }
            reportUnknownSymbol(spec, options, opener);
            throw e;
        }
        if (spec.freqtrade().isPresent()) {
            return market; // the bot reports the pairs that it skips
        }
        final List<FeedInstrument> selected;
        try {
            selected = select(spec, market);
        } catch (BotException e) {
            reportUnknownSymbol(spec, options, opener);
            throw e;
        }
        if (selected.size() == market.instruments().size()) {
            return market;
        }
        options.symbols = selected.stream()
                .map(each -> !VenueRegistry.DEFAULT.venues().contains(each.venue())
                        ? Sources.name(each).qualified()
                        : each.symbol() + (isSpot(each) ? ".spot" : ".usdm"))
                .toList();
        return opener.open();
    }

    /** Throws an error that lists all instruments of the files, if they lack one of the bot's symbols. */
    private static void reportUnknownSymbol(BotSpec spec, Arguments options, MarketOpener opener) throws IOException {
        if (!options.sources.isEmpty()) {
            options.symbols = List.of();
            select(spec, opener.open());
        }
    }

    private static List<FeedInstrument> select(BotSpec spec, PastMarket market) throws BotException {
        try {
            return spec.select(market.instruments(), Sources::name);
        } catch (BotException e) {
            final boolean lacksSpot = spec.symbols().stream().anyMatch(symbol -> symbol.endsWith(".spot"))
                    && market.instruments().stream().noneMatch(BotArguments::isSpot);
            throw lacksSpot
                    ? new BotException(e.getMessage() + ", or add --market spot to read the data as spot", e)
                    : e;
        }
    }

    private static boolean isSpot(FeedInstrument instrument) {
        return instrument.kind() == InstrumentKind.SPOT;
    }

    /** The bot is the only strategy. A cell file supplies the shards and their limits. */
    static CellConfig cell(BotSpec spec, @Nullable Path cellFile, List<FeedInstrument> legs, PastMarket market)
            throws IOException {
        if (cellFile == null) {
            return PlainCell.portfolio(legs, KIND, spec.name(), market.pauseNs());
        }
        final CellConfig whole = CellFile.read(cellFile);
        final List<CellConfig.Strategy> onEachShard = whole.shards().stream()
                .map(shard -> strategy(spec, List.of(shard.id())))
                .toList();
        final CellConfig cell =
                CellFile.fit(new CellConfig(whole.instruments(), whole.shards(), onEachShard), market.instruments());
        final List<Integer> shardIds = legs.stream()
                .flatMap(leg -> cell.shards().stream()
                        .filter(shard -> shard.instrumentId() == leg.instrumentId())
                        .limit(1))
                .map(CellConfig.Shard::id)
                .toList();
        return new CellConfig(cell.instruments(), cell.shards(), List.of(strategy(spec, shardIds)));
    }

    private static CellConfig.Strategy strategy(BotSpec spec, List<Integer> shardIds) {
        return new CellConfig.Strategy(0, spec.name(), KIND, shardIds, true, Map.of());
    }
}
