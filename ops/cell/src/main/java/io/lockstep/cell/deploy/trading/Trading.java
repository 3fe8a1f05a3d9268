package io.lockstep.cell.deploy.trading;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.lockstep.backtest.project.SyntheticWarmUp;
import io.lockstep.backtest.run.Plan;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.HistorySource;
import io.lockstep.gatewayingress.command.ListedStrategies;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.history.download.HistorySettings;
import io.lockstep.history.pairs.PairRule;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.FirmFile;
import io.lockstep.process.deployment.ProcessKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Provider;
import java.util.ArrayList;
import java.util.List;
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
        final String exchange = settings.getString("exchange");
        if (!exchange.isEmpty()) {
            requireExchange(exchange);
            strategies.forEach(each -> each.pairs(settings.getString("quote-asset")));
            requireOwnCapital(strategies, settings.getString("quote-asset"));
            if (FirmFile.cellOf(deployment.file()) != null) {
                throw new IllegalArgumentException(
                        "trading.exchange needs a file with one cell: remove it, and list each cell's instruments and shards");
            }
        } else if (strategies.stream().anyMatch(ListedStrategy.Jar.class::isInstance)) {
            throw new IllegalArgumentException(
                    "a jar in trading.strategies needs trading.exchange. With your own section cell, list it in cell.strategies");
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
        for (final List<ListedStrategy> sharing : strategies.stream()
                .collect(Collectors.groupingBy(
                        each -> each.pairs(quote).getFirst().account()))
                .values()) {
            final List<String> names = sharing.stream()
                    .filter(ListedStrategy::countsAllCash)
                    .map(ListedStrategy::name)
                    .toList();
            if (sharing.size() > 1 && !names.isEmpty()) {
                throw new IllegalArgumentException(
                        names
                                + " would count all the cash of a shared account: give each its part, as in parameters { capital = 1000 }");
            }
        }
    }

    public static void requireExchange(String exchange) {
        if (VenueRegistry.find(exchange.split(":", 2)[0]) == null) {
            throw new IllegalArgumentException(
                    "the exchange must be one of " + VenueRegistry.names() + ", but is \"" + exchange + '"');
        }
    }

    public static Trading load(Path file) throws IOException {
        final Deployment deployment = Deployment.load(file);
        final Config settings = ConfigFiles.load(SECTION, file, List.of());
        final List<ListedStrategy> strategies = new ArrayList<>();
        for (final String name : new TreeSet<>(settings.getObject("strategies").keySet())) {
            strategies.add(ListedStrategy.read(
                    name,
                    settings.getConfig(ConfigUtil.joinPath("strategies", name)),
                    deployment.file(),
                    PrivateFiles.of(deployment)));
        }
        return new Trading(deployment, settings, strategies);
    }

    /** Empty if the section {@code cell} is the user's own. */
    public String exchange() {
        return settings.getString("exchange");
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

    /** The pairs and limits, for a person to check. */
    public List<String> summary() {
        final Config cell = ConfigFiles.load("cell", deployment.file(), List.of());
        final List<String> lines = new ArrayList<>();
        strategies.forEach(each -> lines.add("strategy    " + each.name() + " on " + pairsOf(each)));
        lines.add("exchange    " + exchange() + ", with " + pairs().size() + " instruments and shards in "
                + DerivedCell.FILE);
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
                ? strategy.pairs(quote()).stream().map(Pair::toString).collect(Collectors.joining(", "))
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
