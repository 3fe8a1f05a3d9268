package io.lockstep.cell.deploy.trading;

import io.lockstep.cell.deploy.PairCheck;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.commands.cell.Directory;
import io.lockstep.edge.desk.MemberPackages;
import io.lockstep.gatewayingress.command.BotRegistry;
import io.lockstep.gatewayingress.command.CellConfig;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.ListedStrategies;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.Mode;
import io.lockstep.process.log.ClusterAddress;
import io.lockstep.process.log.MemberFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Applies the section {@code trading}. Code is stored on the members before the log refers to it. */
final class TradingPlan implements ListedStrategies.Plan {
    private final Trading trading;
    private final @Nullable DerivedCell derived;
    private final Commands commands;
    private final Directory directory;
    private final OperatorConfig operator;
    private final BotChanges bots;
    private final PairListChanges pairLists;
    private final Consumer<String> output;

    TradingPlan(Trading trading, Commands commands, OperatorConfig operator, BotChanges bots, Consumer<String> output)
            throws IOException {
        this.trading = trading;
        this.commands = commands;
        directory = commands.directory();
        this.operator = operator;
        this.bots = bots;
        this.output = output;
        derived = trading.exchange().isEmpty()
                ? null
                : new DerivedCell(
                        trading,
                        directory.shards().stream()
                                .collect(Collectors.toMap(
                                        Directory.Shard::instrumentId, Directory.Shard::accountId, Math::min)),
                        directory.strategies().stream()
                                .collect(
                                        Collectors.toMap(Directory.Strategy::name, Directory.Strategy::id, Math::min)));
        if (derived != null) {
            final Map<String, List<Integer>> stored = new HashMap<>();
            for (final ListedStrategy.Bot bot : trading.all(ListedStrategy.Bot.class)) {
                stored.put(
                        bot.name(),
                        new BotRegistry(commands)
                                .shardsOf(bot.name()).stream()
                                        .map(Directory.Shard::instrumentId)
                                        .toList());
            }
            derived.requireUnambiguousBots(stored);
            new ExchangeChecks(trading, directory).require(derived);
        }
        pairLists = new PairListChanges(trading, commands, derived == null ? List.of() : derived.pairLists());
        for (final ListedStrategy.Bot bot : trading.all(ListedStrategy.Bot.class)) {
            if (trading.deployment().environment() == Mode.LIVE
                    && bot.code().spec().freqtrade().isDryRun()) {
                output.accept(
                        "warning: " + bot.name() + " has dry_run: true, so it opens no trade on this LIVE account");
            }
        }
    }

    @Override
    public CellConfig cell() throws IOException {
        return derived == null
                ? CellConfig.load(trading.deployment().file(), List.of())
                : pairLists.withSelected(derived.cell());
    }

    private List<ListedStrategy.Jar> newJars() {
        return trading.all(ListedStrategy.Jar.class).stream()
                .filter(jar -> directory.strategies().stream()
                        .noneMatch(known -> known.kind().equals(jar.kind().id())))
                .toList();
    }

    @Override
    public List<String> changes() {
        final List<String> lines = new ArrayList<>();
        newJars().forEach(jar -> lines.add(jar.name() + ": deploy " + jar.kind().id()));
        if (derived != null) {
            if (isOnPaper()) {
                derived.missingAccounts()
                        .values()
                        .forEach(venue -> lines.add("gateway.accounts: add a paper account for "
                                + VenueRegistry.exchange(venue).title()
                                + (VenueRegistry.isSpot(venue) ? " spot" : " futures")));
            }
            derived.strategies()
                    .unsized()
                    .forEach((name, listed) -> lines.add(name + ": set "
                            + String.join(" and ", listed.derivedSizes().keySet()) + " from a stake of "
                            + listed.stake() + " " + trading.quote()));
        }
        lines.addAll(pairLists.lines());
        lines.addAll(bots.lines());
        return lines;
    }

    @Override
    public List<String> notes() {
        return bots.notes();
    }

    /** The feeds request a derived pair only once it is applied. */
    @Override
    public List<String> unsupported(Deployment deployment) throws IOException {
        final CellConfig cell = cell();
        return derived == null
                ? ListedStrategies.Plan.super.unsupported(deployment)
                : PairCheck.lines(
                        deployment,
                        cell.instruments().stream()
                                .filter(each -> directory.shards().stream()
                                        .noneMatch(shard -> shard.instrumentId() == each.id()))
                                .toList());
    }

    @Override
    public List<String> bots() {
        return trading.all(ListedStrategy.Bot.class).stream()
                .map(ListedStrategy::name)
                .toList();
    }

    @Override
    public int startedBots() {
        return bots.started();
    }

    private boolean isOnPaper() {
        return trading.deployment().environment() == Mode.PAPER;
    }

    @Override
    public Optional<Map<String, String>> parameters(CellConfig.Strategy strategy) throws IOException {
        final IncludedStrategy listed =
                derived == null ? null : derived.strategies().unsized().get(strategy.name());
        if (derived == null || listed == null) {
            return Optional.of(strategy.parameters());
        }
        final Map<String, String> sizes =
                new StakeSizing(commands).sizes(listed, strategy).orElse(null);
        if (sizes == null) {
            return Optional.empty();
        }
        sizes.forEach((name, value) -> output.accept(strategy.name() + ": " + name + " is " + value));
        final Map<String, String> parameters = derived.strategies().setSizes(strategy.name(), sizes);
        derived.write();
        return Optional.of(parameters);
    }

    @Override
    public void prepare() throws IOException {
        if (derived != null && derived.isOutdated()) {
            throw new IOException(trading.deployment().file()
                    + " was edited after the preview, so nothing was applied. Run lockstep apply again");
        }
        final Principals.Principal principal = operator.principals().read().require(operator.principal());
        final ClusterAddress cluster = operator.cluster();
        for (final ListedStrategy.Jar jar : newJars()) {
            for (int id = 0; id < cluster.members().size(); id++) {
                MemberFiles.send(
                        cluster.status(id),
                        MemberFiles.STRATEGY_JARS,
                        cluster.cellIdentity(),
                        principal,
                        Files.readAllBytes(jar.kind().jar()));
            }
        }
        for (final byte[] zip : bots.packages()) {
            MemberPackages.store(cluster, principal, zip)
                    .forEach(failure -> output.accept("warning: a bot was not stored by " + failure));
        }
        final boolean hasOtherMachines = trading.deployment().hosts().size() > 1;
        if (trading.createBotSecrets()) {
            output.accept("secrets/" + Deployment.BOT_SECRETS + " has a new principal. "
                    + (hasOtherMachines ? "Copy it to the other machines. " : "")
                    + "Under systemd, restart the runner");
        }
        if (derived != null && isOnPaper()) {
            derived.addPaperAccounts();
        }
        if (derived != null && derived.write() && hasOtherMachines) {
            output.accept("copy " + trading.deployment().file() + " and " + DerivedCell.FILE
                    + " to the other machines now, in any order: their processes need both to follow this apply");
        }
    }

    /** The strategies that must wait for an instrument. With a hand-written section {@code cell}, any bot could need any shard. */
    private Set<String> skipped() throws IOException {
        final Directory now = commands.directory();
        if (derived != null) {
            return derived.incomplete(now);
        }
        return cell().shards().stream().allMatch(shard -> now.findShard(shard.id()) != null)
                ? Set.of()
                : trading.strategies().stream().map(ListedStrategy::name).collect(Collectors.toSet());
    }

    @Override
    public void afterShards() throws IOException {
        if (derived != null) {
            pairLists.begin(derived.cell(), skipped());
        }
    }

    @Override
    public void finish() throws IOException {
        final Set<String> skipped = skipped();
        final long deployed = bots.send(skipped);
        pairLists.end(skipped);
        if (derived != null) {
            derived.write(pairLists.without(skipped));
        }
        if (deployed > 0) {
            output.accept("deployed " + deployed + " bot(s)");
        }
    }
}
