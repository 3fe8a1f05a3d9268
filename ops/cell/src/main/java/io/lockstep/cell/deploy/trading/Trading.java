package io.lockstep.cell.deploy.trading;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.lockstep.backtest.project.SyntheticWarmUp;
import io.lockstep.backtest.run.Plan;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.CellValues;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.Coverage;
import io.lockstep.gatewayingress.command.HistorySource;
import io.lockstep.gatewayingress.command.ListedStrategies;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.history.download.HistorySettings;
import io.lockstep.history.pairs.PairRule;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ExchangeList;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.ProcessKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Provider;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A deployment's section {@code trading}, which {@code ops/config/trading.conf} documents. */
public record Trading(Deployment deployment, Config settings, List<ListedStrategy> strategies)
        implements ListedStrategies {
    /** For {@code apply}. */
    public static final class Reader implements Provider {
        @Override
        public ListedStrategies read(Path file) throws IOException {
            return load(file);
        }
    }

    public Trading {
        final ExchangeList exchange = ExchangeList.in(settings);
        if (!exchange.isEmpty()) {
            for (final ListedStrategy strategy : strategies) {
                if (strategy instanceof IncludedStrategy included) {
                    included.requireSizes(settings.getString("quote-asset"));
                }
            }
            requireOwnCapital(strategies, settings.getString("quote-asset"));
            if (FirmFile.cellOf(deployment.file()) != null) {
                throw new IllegalArgumentException(
                        "trading.exchange needs a file with one cell: remove it, and list each cell's instruments and shards");
            }
        } else if (!strategies.stream().allMatch(ListedStrategy.Bot.class::isInstance)) {
            throw new IllegalArgumentException(
                    "an included strategy or a jar in trading.strategies needs trading.exchange. With your own section cell, list it in cell.strategies");
        }
        if (deployment.isSynthetic()
                && (exchange.isEmpty() || !settings.getString("quote-asset").equals("USDT"))) {
            throw new IllegalArgumentException(
                    "the synthetic market needs trading.exchange, and has only pairs in USDT");
        }
        if (strategies.stream().anyMatch(each -> each.pairList() != null)
                && (exchange.isEmpty() || deployment.isSynthetic())) {
            throw new IllegalArgumentException(
                    "a pair list needs a deployment as init writes it, with trading.exchange, and cannot select on the synthetic market");
        }
        if (deployment.all(ProcessKind.RUNNER).isEmpty()
                && strategies.stream().anyMatch(ListedStrategy.Bot.class::isInstance)) {
            throw new IllegalArgumentException(
                    "trading.strategies has a bot, but deployment.runners is empty: add one, as in { 1 = \"127.0.0.1:20160\" }");
        }
    }

    private static void requireOwnCapital(List<ListedStrategy> strategies, String quote) {
        final Map<Venue, List<ListedStrategy>> users = new EnumMap<>(Venue.class);
        for (final ListedStrategy strategy : strategies) {
            strategy.pairs(quote).stream()
                    .collect(Collectors.toMap(Pair::exchange, Pair::venue, (first, _) -> first))
                    .values()
                    .forEach(venue ->
                            users.computeIfAbsent(venue, _ -> new ArrayList<>()).add(strategy));
        }
        for (final List<ListedStrategy> sharing : users.values()) {
            final List<String> names = sharing.stream()
                    .filter(each -> each.countsAllCash() && !each.parameters().containsKey("capital"))
                    .map(ListedStrategy::name)
                    .toList();
            if (sharing.size() > 1 && !names.isEmpty()) {
                throw new IllegalArgumentException(
                        names
                                + " would count all the cash of a shared account: give each its part, as in parameters { capital = 1000 }");
            }
        }
    }

    public static Trading load(Path file) throws IOException {
        final Deployment deployment = Deployment.load(file);
        final Config settings = ConfigFiles.load(SECTION, file, List.of());
        final List<ListedStrategy> strategies = new ArrayList<>();
        for (final String name : new TreeSet<>(settings.getObject("strategies").keySet())) {
            final Config entry = settings.getConfig(ConfigUtil.joinPath("strategies", name));
            final ExchangeList exchanges = exchangesOf(name, settings);
            if (entry.hasPath("exchange")
                    && (exchanges.isEmpty() || !exchanges.names().equals(exchanges.sources()))) {
                throw new IllegalArgumentException(
                        "trading.strategies." + name + ".exchange must name exchanges, but is \"" + exchanges
                                + "\". An address belongs in trading.exchange");
            }
            final ListedStrategy strategy = ListedStrategy.read(
                            name, entry, deployment.file(), PrivateFiles.of(deployment))
                    .at(exchanges.names());
            strategies.add(
                    strategy instanceof ListedStrategy.Bot && strategy.isAmbiguous(settings.getString("quote-asset"))
                            ? atOldestExchange(strategy, file)
                            : strategy);
        }
        return new Trading(deployment, settings, strategies);
    }

    static ExchangeList exchangesOf(String strategy, Config settings) {
        final Config entry = settings.getConfig(ConfigUtil.joinPath("strategies", strategy));
        return ExchangeList.in(entry.hasPath("exchange") ? entry : settings);
    }

    /** For a bot whose list of exchanges has grown. {@link DerivedCell#requireUnambiguousBots} rejects it unless the log agrees. */
    private static ListedStrategy atOldestExchange(ListedStrategy bot, Path file) {
        return CellConfig.instruments(file).stream()
                .map(each -> VenueRegistry.exchange(each.venue()).name())
                .filter(bot.exchanges()::contains)
                .findFirst()
                .map(oldest -> bot.at(List.of(oldest)))
                .orElse(bot);
    }

    /** Empty if the section {@code cell} is the user's own. */
    public ExchangeList exchange() {
        return ExchangeList.in(settings);
    }

    /** The markets that need an account. */
    Set<Venue> tradedMarkets() {
        final List<Venue> pricesOnly = settings.getEnumList(Venue.class, Coverage.PRICES_ONLY);
        return strategies.stream()
                .flatMap(each -> each.tradedPairs(quote()).stream()
                        .map(Pair::venue)
                        .filter(venue -> each instanceof IncludedStrategy || !pricesOnly.contains(venue)))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** The exchanges of all pairs. */
    public List<String> usedExchanges() {
        return pairs().stream().map(Pair::exchange).distinct().toList();
    }

    public String quote() {
        return settings.getString("quote-asset");
    }

    public List<Pair> pairs() {
        return strategies.stream()
                .flatMap(each -> each.pairs(quote()).stream())
                .distinct()
                .toList();
    }

    public <T extends ListedStrategy> List<T> all(Class<T> type) {
        return strategies.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** Gives each new bot its principal, unless the secrets are managed elsewhere. Returns whether it added one. */
    public boolean createBotSecrets() throws IOException {
        final Path directory =
                deployment.secretsDirectory().filter(Files::isWritable).orElse(null);
        if (directory == null) {
            return false;
        }
        final Path file = directory.resolve(Deployment.BOT_SECRETS);
        if (Files.notExists(file)) {
            Principals.create(file, List.of());
            Files.setOwner(file, Files.getOwner(directory));
        }
        final List<String> known = Principals.read(file).names();
        final List<String> missing = all(ListedStrategy.Bot.class).stream()
                .map(bot -> "bot-" + bot.name())
                .filter(name -> !known.contains(name))
                .toList();
        for (final String name : missing) {
            Principals.append(file, name);
        }
        return !missing.isEmpty();
    }

    /** Runs the checks of {@code apply} that need no running cell. */
    public void requireApplicable() throws IOException {
        if (!exchange().isEmpty()) {
            final DerivedCell derived = DerivedCell.afterLastApply(this);
            if (deployment.hosts().size() == 1 && Files.notExists(deployment.dataDir())) {
                derived.requireUnambiguousBots(Map.of()); // once the cell has run, this check needs its log
            }
            strategies.forEach(each -> ParameterChecks.require(each, quote()));
            CellValues.require(derived.cell(), deployment.file());
        }
    }

    /** The pairs and limits, for a person to check. */
    public List<String> summary() {
        final Config cell = ConfigFiles.load("cell", deployment.file(), List.of());
        final List<String> lines = new ArrayList<>();
        strategies.forEach(each -> lines.add("strategy    " + each.name() + " on " + pairsOf(each)));
        lines.add("exchange    "
                + usedExchanges().stream().map(exchange()::source).collect(Collectors.joining(", ")) + ", with "
                + pairs().size() + " instruments and shards in " + DerivedCell.FILE);
        all(IncludedStrategy.class).stream()
                .filter(each -> !each.derivedSizes().isEmpty())
                .forEach(each ->
                        lines.add("stake       " + each.stake() + " " + quote() + " in each pair of " + each.name()));
        lines.add("order       " + limit(settings, "limits.max-order-notional"));
        lines.add("position    " + limit(settings, "limits.max-position-notional") + " in each pair");
        lines.add("exposure    " + limit(cell, "max-exposure"));
        lines.add("daily loss  " + limit(cell, "daily-loss"));
        lines.add("backstops   "
                + (cell.getString("backstop").isEmpty() ? "none" : cell.getString("backstop") + " beyond each stop"));
        return lines;
    }

    private String pairsOf(ListedStrategy strategy) {
        final PairRule rule = strategy.pairList();
        return rule == null
                ? strategy.pairs(quote()).stream()
                        .map(usedExchanges().size() > 1 ? Pair::toString : Pair::shortName)
                        .collect(Collectors.joining(", "))
                : "the pair list " + rule.summary();
    }

    private String limit(Config section, String path) {
        final String amount = section.getString(path).replace(quote(), "").strip();
        return amount.isEmpty() ? "no limit" : "at most " + amount + " " + quote();
    }

    @Override
    public Plan plan(
            Commands commands, OperatorConfig operator, boolean prunes, boolean startsStopped, Consumer<String> output)
            throws IOException {
        return new TradingPlan(
                this,
                commands,
                operator,
                new BotChanges(
                        all(ListedStrategy.Bot.class),
                        commands,
                        operator,
                        deployment().strategies(),
                        prunes,
                        startsStopped),
                output);
    }

    @Override
    public HistorySource history(HistorySource ofExchange, Consumer<String> output) {
        return deployment.isSynthetic()
                ? SyntheticWarmUp.atStartPrices(HistorySettings.cache(null), output)
                : ofExchange;
    }

    @Override
    public boolean downloadsHistory() {
        return !ConfigFiles.loadPartly("runner", deployment.file()).getBoolean("offline");
    }
}
