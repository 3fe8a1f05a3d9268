package io.lockstep.backtest;

import io.lockstep.backtest.cell.PaperCell;
import io.lockstep.backtest.run.TrialCell;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.statemachine.engine.strategy.Strategies;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.arbitrage.PairStrategy;
import io.lockstep.strategies.StrategyJars;
import io.lockstep.strategies.StrategyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The value of {@code --strategy}: an included strategy, or jars.
 *
 * @param option as it was typed; empty if the option is missing
 * @param selected the name of an included strategy, or the NAME of {@code FILE.jar:NAME}; otherwise empty
 */
record StrategyChoice(String option, String selected, StrategyJars jars) {
    private static final String JAR = ".jar";

    static StrategyChoice parse(@Nullable String option) throws IOException {
        if (option == null) {
            return new StrategyChoice("", "", StrategyJars.NONE);
        }
        final String lowerCase = option.toLowerCase(Locale.ROOT);
        if (Strategies.isIncluded(lowerCase)) {
            return new StrategyChoice(option, lowerCase, StrategyJars.NONE);
        }
        final int colon = option.lastIndexOf(JAR + ":");
        final String file = colon < 0 ? option : option.substring(0, colon + JAR.length());
        final String selected = colon < 0 ? "" : option.substring(file.length() + 1);
        return new StrategyChoice(file, selected, StrategyJars.of(jarFiles(file)));
    }

    private static Path[] jarFiles(String name) throws IOException {
        final Path path = Path.of(name);
        if (Files.isDirectory(path)) {
            try (Stream<Path> files = Files.list(path)) {
                final Path[] jars =
                        files.filter(file -> file.toString().endsWith(JAR)).toArray(Path[]::new);
                if (jars.length > 0) {
                    return jars;
                }
            }
        }
        if (!name.endsWith(JAR)) {
            throw new IOException("unknown strategy '" + name
                    + "': use market-maker, momentum, spot-perp, perp-perp, or the path of your jar");
        }
        if (!Files.isReadable(path)) {
            throw new IOException("the jar " + name + " does not exist or is not readable");
        }
        return new Path[] {path};
    }

    private List<StrategyKind> kinds() {
        return jars.jars().stream().flatMap(jar -> jar.kinds().stream()).toList();
    }

    private List<String> names() {
        return kinds().stream().map(StrategyKind::name).distinct().toList();
    }

    /** The name of the one strategy to run. */
    String name() throws IOException {
        final List<String> names = names();
        if (names.isEmpty() || names.contains(selected)) {
            return selected;
        }
        if (selected.isEmpty() && names.size() == 1) {
            return names.getFirst();
        }
        throw new IOException(option + " contains " + String.join(", ", names) + ": select one with --strategy "
                + kinds().getFirst().jar() + ":" + names.getFirst());
    }

    /** Its name in the engine, which includes the version of a jar. */
    String kind() throws IOException {
        return jars.resolve(name());
    }

    boolean isPortfolio() throws IOException {
        final StrategyKind own = jars.newest(name());
        return own != null && own.isPortfolio();
    }

    /** Such a strategy counts quantities as its exchange does, whereas a portfolio counts coins. */
    boolean isTickStrategy() throws IOException {
        return !option.isEmpty() && !isPortfolio();
    }

    boolean usesSecondLeg() throws IOException {
        final StrategyKind own = jars.newest(name());
        return own == null ? PairStrategy.isKind(name()) : own.usesSecondLeg();
    }

    /** Whether a strategy that uses a second leg can also be constructed without one. */
    boolean acceptsOneLeg(FeedInstrument instrument) throws IOException {
        return acceptsOneLeg(kind(), instrument);
    }

    private boolean acceptsOneLeg(String kind, FeedInstrument instrument) {
        try {
            final PaperCell cell =
                    TrialCell.construct(List.of(instrument), 1, (_, context) -> jars.create(kind, context));
            final StrategySlot strategy = cell.engine().strategies().find(instrument.instrumentId());
            return strategy != null && !strategy.hasBarsWithoutShard();
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Links the strategies of a cell file to the jars.
     *
     * @param instruments by the ids that the cell uses
     * @throws IOException if the cell and the jars do not belong together
     */
    CellConfig resolve(CellConfig cell, List<FeedInstrument> instruments) throws IOException {
        final List<CellConfig.Strategy> strategies = new ArrayList<>();
        for (final CellConfig.Strategy each : cell.strategies()) {
            final String kind = jars.resolve(each.kind());
            if (!Strategies.isIncluded(kind)) {
                check(each, kind, instruments.get(cell.shard(each.shardId()).instrumentId()));
            }
            strategies.add(new CellConfig.Strategy(
                    each.id(), each.name(), kind, each.shardIds(), each.start(), each.parameters()));
        }
        if (!option.isEmpty() && strategies.stream().noneMatch(each -> Strategies.isOfJar(each.kind()))) {
            throw new IOException("--strategy " + option + " is not used: with --cell, the cell file selects the"
                    + " strategies. Name the strategy there (kind = NAME), or leave out one of the two options");
        }
        return new CellConfig(cell.instruments(), cell.shards(), strategies);
    }

    private void check(CellConfig.Strategy strategy, String kind, FeedInstrument instrument) throws IOException {
        final StrategyKind own = kinds().stream()
                .filter(each -> each.id().equals(kind))
                .findFirst()
                .orElseThrow(() -> new IOException("strategy " + strategy.name() + " of the cell has kind "
                        + strategy.kind()
                        + (kinds().isEmpty()
                                ? ", which is not included: add --strategy FILE.jar"
                                : ", but " + option + " contains only " + String.join(", ", names()))));
        if (!strategy.isPair() && own.usesSecondLeg() && !acceptsOneLeg(kind, instrument)) {
            throw new IOException("strategy " + strategy.name() + " of the cell needs two legs: add other-shard to it");
        }
    }
}
