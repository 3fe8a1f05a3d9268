package io.lockstep.cell.deploy.trading;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.lockstep.bots.supervisor.CheckedBot;
import io.lockstep.codecs.Unit;
import io.lockstep.codecs.venue.InstrumentName;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.history.pairs.PairRule;
import io.lockstep.python.BotSpec;
import io.lockstep.strategies.StrategyJar;
import io.lockstep.strategies.StrategyJarException;
import io.lockstep.strategies.StrategyKind;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An entry of {@code trading.strategies}, with its code loaded and checked. */
public sealed interface ListedStrategy permits ListedStrategy.Bot, ListedStrategy.Jar, IncludedStrategy {
    /** The principal bot-NAME must fit into the log. */
    int MAX_NAME_LENGTH = 28;

    String name();

    /** Those that a pair without an exchange can mean. */
    List<String> exchanges();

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

    Map<String, String> parameters();

    /** Whether it sizes its orders by its equity, and so has the parameter {@code capital}. */
    boolean hasCapital();

    /** Zero stands for all the cash of its accounts. */
    default BigDecimal capital() {
        final Unit money = Unit.of("capital" + Unit.DECIMAL_SUFFIX);
        return new BigDecimal(money.number(
                money.parse("the capital of " + name(), parameters().getOrDefault("capital", "0"), 0, Long.MAX_VALUE)));
    }

    default boolean countsAllCash() {
        return hasCapital() && capital().signum() == 0;
    }

    /** With other {@link #exchanges}. */
    ListedStrategy at(List<String> others);

    record Bot(String name, List<String> exchanges, CheckedBot code) implements ListedStrategy {
        /** A Freqtrade strategy trades one market, and only reads the other. */
        @Override
        public List<Pair> tradedPairs(String quote) {
            final List<Pair> all = pairs(quote);
            return all.stream()
                    .filter(each -> !code.spec().freqtrade().isPresent()
                            || each.venue() == all.getFirst().venue())
                    .toList();
        }

        @Override
        public Bot at(List<String> others) {
            return new Bot(name, others, code);
        }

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
        public boolean hasCapital() {
            return true;
        }

        @Override
        public Map<String, String> parameters() {
            return code.content().manifest().params();
        }
    }

    record Jar(
            String name,
            List<String> exchanges,
            StrategyKind kind,
            List<String> symbols,
            @Nullable PairRule pairList,
            Map<String, String> parameters)
            implements ListedStrategy {
        @Override
        public Jar at(List<String> others) {
            return new Jar(name, others, kind, symbols, pairList, parameters);
        }

        @Override
        public boolean hasCapital() {
            return kind.isPortfolio();
        }
    }

    /**
     * Reads a strategy without its exchanges: see {@link #at}.
     *
     * @param file the deployment file, at whose directory relative paths start
     * @param hidden what a bot must not read while it is imported
     */
    static ListedStrategy read(String name, Config entry, Path file, List<Path> hidden) throws IOException {
        final String place = "trading.strategies." + name;
        final boolean isBot = entry.hasPath("bot");
        final List<String> known = isBot
                ? List.of("bot", "freqtrade-config", "exchange", "parameters")
                : entry.hasPath("jar")
                        ? List.of("jar", "kind", "exchange", "pairs", "pair-list", "parameters")
                        : List.of("kind", "exchange", "pairs", "stake", "parameters");
        if (!name.matches("[a-z][a-z0-9-]*") || name.length() > MAX_NAME_LENGTH) {
            throw new IllegalArgumentException(place + ": a name must have up to " + MAX_NAME_LENGTH
                    + " lower-case letters, digits and hyphens, and start with a letter");
        } else if (!isBot && !entry.hasPath("jar") && !entry.hasPath("kind")) {
            throw new IllegalArgumentException(place
                    + " needs either bot or jar, or the kind of an included strategy: see ops/config/trading.conf");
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
                    List.of(),
                    CheckedBot.read(
                            file.resolveSibling(entry.getString("bot")),
                            parameters,
                            entry.hasPath("freqtrade-config")
                                    ? file.resolveSibling(entry.getString("freqtrade-config"))
                                    : null,
                            file,
                            hidden));
        }
        return entry.hasPath("jar")
                ? readJar(name, entry, file, parameters)
                : IncludedStrategy.read(name, entry, parameters);
    }

    private static Jar readJar(String name, Config entry, Path file, Map<String, String> parameters)
            throws IOException {
        final String place = "trading.strategies." + name;
        final StrategyKind kind =
                kind(file.resolveSibling(entry.getString("jar")), entry.hasPath("kind") ? entry.getString("kind") : "");
        if (entry.hasPath("pair-list")) {
            if (entry.hasPath("pairs") || !kind.isPortfolio()) {
                throw new IllegalArgumentException(
                        place + ": pair-list replaces pairs, and needs a portfolio strategy. Remove one of the two");
            }
            final PairRule rule = PairRule.parse(entry.getString("pair-list"), place + ".pair-list");
            return new Jar(name, List.of(), kind, fixedPairs(rule), rule, parameters);
        }
        final List<String> pairs = entry.getStringList("pairs");
        final int legs = kind.usesSecondLeg() ? 2 : 1;
        if (!kind.isPortfolio() && pairs.size() != legs) {
            throw new IllegalArgumentException(kind.name() + " is a tick strategy that trades " + legs
                    + " pair(s), but has " + pairs + ": list it once for each");
        }
        return new Jar(name, List.of(), kind, pairs, null, parameters);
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
                .map(symbol -> resolve(symbol, quote))
                .distinct()
                .toList();
    }

    /** The pairs that need an account. */
    default List<Pair> tradedPairs(String quote) {
        return pairs(quote);
    }

    /** Whether a symbol fits several of its {@link #exchanges}. */
    default boolean isAmbiguous(String quote) {
        return exchanges().size() > 1
                && symbols().stream().anyMatch(symbol -> choices(symbol, quote).size() > 1);
    }

    private Pair resolve(String symbol, String quote) {
        final List<Pair> choices = choices(symbol, quote);
        if (choices.size() > 1) {
            throw new IllegalArgumentException(name() + ": " + symbol + " is ambiguous: use one of " + choices
                    + ", or give the strategy one exchange");
        }
        return choices.getFirst();
    }

    private List<Pair> choices(String symbol, String quote) {
        final List<Pair> all = Pair.parse(symbol, quote).atEach(exchanges().isEmpty() ? List.of("") : exchanges());
        final String suffix = InstrumentName.parse(symbol).suffix();
        return all.stream()
                .filter(each -> all.size() == 1
                        || VenueRegistry.market(each.venue()).suffix().equals(suffix))
                .findFirst()
                .map(List::of)
                .orElse(all);
    }
}
