package io.lockstep.cell.deploy.trading;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.lockstep.bots.supervisor.CheckedBot;
import io.lockstep.history.pairs.PairRule;
import io.lockstep.python.BotSpec;
import io.lockstep.strategies.StrategyJar;
import io.lockstep.strategies.StrategyJarException;
import io.lockstep.strategies.StrategyKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An entry of {@code trading.strategies}, with its code loaded and checked. */
public sealed interface ListedStrategy {
    /** The principal bot-NAME must fit into the log. */
    int MAX_NAME_LENGTH = 28;

    String name();

    /** Its pairs, as the user wrote them. With a pair list, those that it has even if they are not selected. */
    List<String> symbols();

    /** Null if its pairs are fixed. */
    @Nullable
    PairRule pairList();

    /** A strategy needs a shard before its first selection, and that shard's settings are the template for the selected ones. */
    private static List<String> fixedPairs(PairRule rule) {
        final String reference = (rule.quote().equals("BTC") ? "ETH/" : "BTC/") + rule.quote();
        final String settlement = rule.isPerpetual() ? ":" + rule.quote() : "";
        return Stream.concat(Stream.of(reference + settlement), rule.watched().stream())
                .toList();
    }

    /** Whether it sizes its orders by its account, for lack of the parameter {@code capital}. */
    boolean countsAllCash();

    record Bot(String name, CheckedBot code) implements ListedStrategy {
        @Override
        public List<String> symbols() {
            final PairRule rule = pairList();
            return rule == null ? code.spec().symbols() : fixedPairs(rule);
        }

        @Override
        public @Nullable PairRule pairList() {
            final BotSpec spec = code.spec();
            return spec.pairList().isEmpty() ? null : PairRule.parse(spec.pairList(), spec.symbolsLocation());
        }

        @Override
        public boolean countsAllCash() {
            return !code.content().manifest().params().containsKey("capital");
        }
    }

    record Jar(
            String name,
            StrategyKind kind,
            List<String> symbols,
            @Nullable PairRule pairList,
            Map<String, String> parameters)
            implements ListedStrategy {
        @Override
        public boolean countsAllCash() {
            return kind.isPortfolio() && !parameters.containsKey("capital");
        }
    }

    /**
     * @param file the deployment file, at whose directory relative paths start
     * @param hidden what a bot must not read while it is imported
     */
    static ListedStrategy read(String name, Config entry, Path file, List<Path> hidden) throws IOException {
        final String place = "trading.strategies." + name;
        final boolean isBot = entry.hasPath("bot");
        final List<String> known = isBot
                ? List.of("bot", "freqtrade-config", "parameters")
                : List.of("jar", "kind", "pairs", "pair-list", "parameters");
        if (!name.matches("[a-z][a-z0-9-]*") || name.length() > MAX_NAME_LENGTH) {
            throw new IllegalArgumentException(place + ": a name must have up to " + MAX_NAME_LENGTH
                    + " lower-case letters, digits and hyphens, and start with a letter");
        } else if (!isBot && !entry.hasPath("jar")) {
            throw new IllegalArgumentException(place + " needs either bot or jar: see ops/config/trading.conf");
        } else if (!known.containsAll(entry.root().keySet())) {
            throw new IllegalArgumentException(place + " may have the settings " + known + ", but has "
                    + new TreeSet<>(entry.root().keySet()) + ": see ops/config/trading.conf");
        }
        final Map<String, String> parameters = new TreeMap<>();
        if (entry.hasPath("parameters")) {
            final Config given = entry.getConfig("parameters");
            given.root().keySet().forEach(key -> parameters.put(key, given.getString(ConfigUtil.joinPath(key))));
        }
        if (isBot) {
            return new Bot(
                    name,
                    CheckedBot.read(
                            file.resolveSibling(entry.getString("bot")),
                            parameters,
                            entry.hasPath("freqtrade-config")
                                    ? file.resolveSibling(entry.getString("freqtrade-config"))
                                    : null,
                            file,
                            hidden));
        }
        final StrategyKind kind =
                kind(file.resolveSibling(entry.getString("jar")), entry.hasPath("kind") ? entry.getString("kind") : "");
        if (entry.hasPath("pair-list")) {
            if (entry.hasPath("pairs") || !kind.isPortfolio()) {
                throw new IllegalArgumentException(
                        place + ": pair-list replaces pairs, and needs a portfolio strategy. Remove one of the two");
            }
            final PairRule rule = PairRule.parse(entry.getString("pair-list"), place + ".pair-list");
            return new Jar(name, kind, fixedPairs(rule), rule, parameters);
        }
        final List<String> pairs = entry.getStringList("pairs");
        final int legs = kind.usesSecondLeg() ? 2 : 1;
        if (!kind.isPortfolio() && pairs.size() != legs) {
            throw new IllegalArgumentException(kind.name() + " is a tick strategy that trades " + legs
                    + " pair(s), but has " + pairs + ": list it once for each");
        }
        return new Jar(name, kind, pairs, null, parameters);
    }

    private static StrategyKind kind(Path jar, String wanted) throws IOException {
        final List<StrategyKind> all;
        try {
            all = StrategyJar.admit(jar, System.err::println).kinds();
        } catch (StrategyJarException e) {
            throw new IOException(e.getMessage(), e);
        }
        return all.stream()
                .filter(kind -> wanted.isEmpty() ? all.size() == 1 : kind.name().equals(wanted))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(jar + " has the strategies "
                        + all.stream().map(StrategyKind::name).toList() + ": choose one with kind"));
    }

    /** @throws IllegalArgumentException if it names no pair */
    default List<String> requireSymbols() {
        if (symbols().isEmpty()) {
            throw new IllegalArgumentException(
                    name()
                            + " names no pairs. List them without patterns: in the pair_whitelist of its Freqtrade configuration, in a bot's symbols, or in a jar's pairs");
        }
        return symbols();
    }

    default List<Pair> pairs(String quote) {
        return requireSymbols().stream()
                .map(symbol -> Pair.parse(symbol, quote))
                .distinct()
                .toList();
    }
}
