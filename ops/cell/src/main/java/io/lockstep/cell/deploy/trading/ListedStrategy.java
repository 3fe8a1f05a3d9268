package io.lockstep.cell.deploy.trading;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.lockstep.bots.supervisor.CheckedBot;
import io.lockstep.strategies.StrategyJar;
import io.lockstep.strategies.StrategyJarException;
import io.lockstep.strategies.StrategyKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** An entry of {@code trading.strategies}, with its code loaded and checked. */
public sealed interface ListedStrategy {
    /** The principal bot-NAME must fit into the log. */
    int MAX_NAME_LENGTH = 28;

    String name();

    /** Its pairs, as the user wrote them. */
    List<String> symbols();

    /** Whether it sizes its orders by its account, for lack of the parameter {@code capital}. */
    boolean countsAllCash();

    record Bot(String name, CheckedBot code) implements ListedStrategy {
        @Override
        public List<String> symbols() {
            return code.spec().symbols();
        }

        @Override
        public boolean countsAllCash() {
            return !code.content().manifest().params().containsKey("capital");
        }
    }

    record Jar(String name, StrategyKind kind, List<String> symbols, Map<String, String> parameters)
            implements ListedStrategy {
        @Override
        public boolean countsAllCash() {
            return kind.isPortfolio() && !parameters.containsKey("capital");
        }
    }

    /** @param file the deployment file, at whose directory relative paths start */
    static ListedStrategy read(String name, Config entry, Path file) throws IOException {
        final String place = "trading.strategies." + name;
        final boolean isBot = entry.hasPath("bot");
        final List<String> known = isBot
                ? List.of("bot", "freqtrade-config", "parameters")
                : List.of("jar", "kind", "pairs", "parameters");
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
                            file));
        }
        final StrategyKind kind =
                kind(file.resolveSibling(entry.getString("jar")), entry.hasPath("kind") ? entry.getString("kind") : "");
        final List<String> pairs = entry.getStringList("pairs");
        final int legs = kind.usesSecondLeg() ? 2 : 1;
        if (!kind.isPortfolio() && pairs.size() != legs) {
            throw new IllegalArgumentException(kind.name() + " is a tick strategy that trades " + legs
                    + " pair(s), but has " + pairs + ": list it once for each");
        }
        return new Jar(name, kind, pairs, parameters);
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
