package io.lockstep.backtest;

import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.history.pairs.PairRule;
import io.lockstep.process.deployment.Project;
import io.lockstep.statemachine.engine.strategy.Strategies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --deployment}: selects among a deployment's strategies, and supplies the options that were not given. */
final class DeploymentArguments {
    @Option(
            names = "--deployment",
            arity = "0..1",
            fallbackValue = "",
            paramLabel = "FILE",
            description =
                    "Take the strategies, parameters, pairs, limits, fees and capital from a deployment file (default: lockstep.conf). Other options override them; --strategy NAME selects one of its strategies or bots.")
    private @Nullable Path given;

    private @Nullable DeployedCell selected;

    /** The deployment with only the strategies to test; null without the option. */
    @Nullable
    DeployedCell selected() {
        return selected;
    }

    /** To be called before the bot is loaded or the data is opened. */
    void apply(Arguments options) throws IOException {
        if (given == null) {
            return;
        } else if (options.cell != null || options.legs != null) {
            throw new IllegalArgumentException("--deployment cannot be combined with --cell or --legs: remove one");
        }
        final DeployedCell whole = read(file(given));
        final DeployedCell chosen = whole.with(select(whole.entries(), options));
        selected = chosen;
        final DeployedCell.Entry first = chosen.entries().getFirst();
        if (options.symbols.isEmpty() && pairList() == null && options.pairList == null && !options.bot.isGiven()) {
            options.symbols =
                    instruments().stream().map(InstrumentName::qualified).toList();
        }
        if (first.bot() != null) {
            options.bot.orUse(first.bot());
        }
    }

    private static Path file(Path given) {
        final Path file = given.toString().isEmpty()
                ? Project.defaultFile()
                : Files.isDirectory(given) ? given.resolve("lockstep.conf") : given;
        if (file == null) {
            throw new IllegalArgumentException("--deployment found no lockstep.conf: run it in the folder of"
                    + " lockstep init, or name the file with --deployment FILE");
        }
        return file;
    }

    private static DeployedCell read(Path file) throws IOException {
        final DeployedCell.Reader reader = ServiceLoader.load(DeployedCell.Reader.class)
                .findFirst()
                .orElseThrow(() -> new IOException("--deployment needs the module ops/cell on the class path"));
        try {
            return reader.read(file);
        } catch (RuntimeException e) {
            throw new IOException(String.valueOf(e.getMessage()).replace("--config ", "--deployment "), e);
        }
    }

    /** Consumes {@code --strategy} if it is the name of an entry, so that only a jar is left in it. */
    private static List<DeployedCell.Entry> select(List<DeployedCell.Entry> all, Arguments options) throws IOException {
        final String name = options.strategy;
        if (all.isEmpty()) {
            throw new IOException("the deployment has no strategy: list one in trading.strategies");
        } else if (all.stream().anyMatch(each -> each.name().equals(name))) {
            options.strategy = null;
            final List<DeployedCell.Entry> named =
                    matching(all, each -> each.name().equals(name), name);
            return options.bot.isGiven() ? bots(named) : named;
        } else if (name != null && !name.matches(".*\\.jar(:.*)?") && !Files.isDirectory(Path.of(name))) {
            throw new IOException("the deployment has no strategy " + name + ": use one of " + names(all));
        }
        final List<DeployedCell.Entry> entries = name != null
                ? ofJar(all, StrategyChoice.parse(name))
                : options.bot.isGiven()
                        ? bots(all)
                        : matching(all, each -> each.copies().getFirst().start(), "strategy with start = true");
        if (entries.size() > 1 && entries.stream().anyMatch(each -> each.bot() != null || each.pairList() != null)) {
            throw new IOException("a bot or a strategy with a pair list is backtested alone, but the deployment has "
                    + names(entries) + ": select one, as in --strategy "
                    + entries.getFirst().name());
        }
        return entries;
    }

    private static List<DeployedCell.Entry> bots(List<DeployedCell.Entry> all) throws IOException {
        return matching(all, each -> each.bot() != null, "bot that --bot or --freqtrade-config could change");
    }

    private static List<DeployedCell.Entry> ofJar(List<DeployedCell.Entry> all, StrategyChoice jar) throws IOException {
        return matching(
                all,
                each -> {
                    final String kind =
                            DeployedPlan.unversioned(each.copies().getFirst().kind());
                    return each.bot() == null
                            && !Strategies.isIncluded(kind)
                            && jar.jars().newest(kind) != null
                            && List.of("", kind).contains(jar.selected());
                },
                "strategy that " + jar.option() + " could replace");
    }

    private static List<DeployedCell.Entry> matching(
            List<DeployedCell.Entry> all, Predicate<DeployedCell.Entry> test, @Nullable String wanted)
            throws IOException {
        final List<DeployedCell.Entry> found = all.stream().filter(test).toList();
        if (found.isEmpty()) {
            throw new IOException("there is no " + wanted + " among " + names(all)
                    + ": select a strategy with --strategy NAME, or leave out --deployment");
        }
        return found;
    }

    static String names(List<DeployedCell.Entry> entries) {
        return entries.stream().map(DeployedCell.Entry::name).collect(Collectors.joining(", "));
    }

    /** Null without the option, or if the pairs are fixed. */
    @Nullable
    PairRule pairList() {
        return selected == null ? null : selected.entries().getFirst().pairList();
    }

    private List<InstrumentName> instruments() {
        final DeployedCell deployed = selected;
        return deployed == null
                ? List.of()
                : deployed.shards().stream()
                        .map(deployed::instrument)
                        .map(each -> InstrumentName.of(each.venue(), each.symbol()))
                        .distinct()
                        .toList();
    }

    /** Those of the selected strategies; empty without the option. */
    List<String> exchanges() {
        return instruments().stream().map(InstrumentName::exchange).distinct().toList();
    }
}
