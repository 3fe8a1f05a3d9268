package io.lockstep.bots.compare;

import io.lockstep.backtest.bot.ForkedBot;
import io.lockstep.backtest.cell.BacktestWorkers;
import io.lockstep.backtest.fork.ForkedCell;
import io.lockstep.backtest.fork.LiveStrategy;
import io.lockstep.bots.run.BotDefinition;
import io.lockstep.bots.run.BotSettings;
import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.python.BotException;
import io.lockstep.python.BotProcess;
import io.lockstep.python.BotSpec;
import io.lockstep.python.FreqtradeConfig;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.strategies.StrategyJar;
import io.lockstep.strategies.StrategyJars;
import io.lockstep.strategies.StrategyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** The jar or bot of a shadow. */
final class ShadowCode implements AutoCloseable {
    private final Path file;
    private final Map<String, String> parameters;
    private final @Nullable String timeframe;
    private final @Nullable BotProcess bot;
    private final @Nullable Path freqtradeConfig;
    private final StrategyJars jar;
    private final @Nullable BacktestWorkers workers;

    /** Checks and loads the code, as a deployment does. */
    ShadowCode(
            Path file,
            Map<String, String> parameters,
            @Nullable String timeframe,
            SimulationOptions options,
            Consumer<String> warnings)
            throws IOException {
        this.file = file;
        this.parameters = parameters;
        this.timeframe = timeframe;
        freqtradeConfig = options.freqtradeConfig;
        if (!file.toString().endsWith(".jar")) {
            bot = options.startBot(file);
            options.fills.defaultFees(bot.spec().fees());
            jar = StrategyJars.NONE;
            workers = null;
        } else if (timeframe != null) {
            throw new IllegalArgumentException(
                    "--timeframe applies only to Python bots: change the jar's code instead");
        } else {
            StrategyJar.admit(file, warnings);
            bot = null;
            jar = StrategyJars.of(file);
            workers = options.startWorkers(warnings);
        }
    }

    /** @throws IllegalArgumentException if a deployment could not replace the live version with this one */
    ForkedCell.Version replacing(LiveStrategy live) throws BotException {
        if (live.isBot() != (bot != null)) {
            throw new IllegalArgumentException(live.slot().name()
                    + (live.isBot()
                            ? " is a Python bot, so its shadow must be a bot too"
                            : " is a Java strategy, so its shadow must be a jar"));
        } else if (bot != null) {
            final BotSettings settings = BotSettings.of(bot.spec(), parameters, Map.of());
            final BotDefinition definition = BotDefinition.of(bot.spec(), null, timeframe);
            final BotSpec spec = SimulationOptions.configure(bot.spec(), settings, definition.shortestBarNs());
            final String capital = settings.engineParameters().get("capital");
            return new ForkedCell.Version(
                    definition.kind(),
                    shardIds(spec, live),
                    new ForkedBot(bot, spec, live).eventByEvent(),
                    capital == null ? Map.of() : Map.of("capital", capital));
        }
        final String name = live.slot().kind().replaceFirst("@.*", "");
        final StrategyKind kind = jar.newest(name);
        if (kind == null) {
            throw new IllegalArgumentException(file + " has no version of " + name + ", but only "
                    + jar.jars().getFirst().kinds().stream()
                            .map(StrategyKind::name)
                            .toList() + ": keep the name of the class");
        }
        return new ForkedCell.Version(
                kind.id(), live.shardIds(), workers == null ? jar : workers.serving(jar), parameters);
    }

    /** Prefers the live version's shards, and then its accounts. */
    private static List<Integer> shardIds(BotSpec spec, LiveStrategy live) throws BotException {
        final Slots<Shard> all = live.state().shards();
        final List<Shard> own = live.shards();
        final List<Shard> candidates = IntStream.range(0, all.end())
                .filter(id -> all.find(id) != null)
                .mapToObj(all::get)
                .sorted(Comparator.comparing(shard -> !own.contains(shard)))
                .toList();
        final List<Shard> ofOwnAccounts = candidates.stream()
                .filter(shard -> own.stream().anyMatch(each -> each.account() == shard.account()))
                .toList();
        try {
            return spec.symbols().isEmpty() ? live.shardIds() : select(spec, ofOwnAccounts);
        } catch (BotException _) {
            return select(spec, candidates);
        }
    }

    private static List<Integer> select(BotSpec spec, List<Shard> candidates) throws BotException {
        return spec
                .select(
                        candidates,
                        shard -> InstrumentName.of(
                                shard.instrument().venue(), shard.instrument().symbol()))
                .stream()
                .map(Shard::shardId)
                .toList();
    }

    /** The file's name and the parameters. */
    String label() {
        return file.toAbsolutePath().normalize().getFileName() + parameters(" ");
    }

    /** The command that makes this the live version. */
    String promotion(LiveStrategy live) {
        final String name = live.slot().name();
        if (bot == null) {
            return "lockstep strategy deploy " + file + " --cell FILE"
                    + (parameters.isEmpty() ? "" : "  # with" + parameters(" ") + " in FILE");
        }
        final boolean isPushed = live.pushed() != null;
        final String[] parts = file.toString().split(":(?=\\w+$)", 2);
        final String pushed = parts.length == 1 ? parts[0] : parts[0] + " --entry " + file.getFileName();
        return "lockstep bot "
                + (isPushed ? "push " + pushed : "run " + (Files.isDirectory(file) ? file.resolve("bot.py") : file))
                + (freqtradeConfig == null ? "" : " " + FreqtradeConfig.OPTION + " " + freqtradeConfig) + " --name "
                + name + parameters(" --param ") + (timeframe == null || isPushed ? "" : " --timeframe " + timeframe);
    }

    private String parameters(String prefix) {
        return parameters.entrySet().stream()
                .map(each -> prefix + each.getKey() + "=" + each.getValue())
                .collect(Collectors.joining());
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(bot, workers);
    }
}
