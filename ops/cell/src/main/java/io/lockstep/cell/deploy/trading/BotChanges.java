package io.lockstep.cell.deploy.trading;

import io.lockstep.codecs.log.BotDeploymentChangedEncoder;
import io.lockstep.codecs.log.DeploymentAction;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.commands.cell.Directory;
import io.lockstep.gatewayingress.command.BotRegistry;
import io.lockstep.gatewayingress.command.Commands;
import io.lockstep.gatewayingress.command.OperatorConfig;
import io.lockstep.process.log.DeployedBots;
import io.lockstep.process.log.MemberFiles;
import io.lockstep.process.status.StatusClient;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The log inputs that make the runners run the bots of the deployment file. A bot that an operator has stopped stays stopped. */
final class BotChanges {
    private record Change(DeploymentAction action, String bot, String digest) {}

    private final Commands commands;
    private final OperatorConfig operator;
    private final String jars;
    private final List<Change> changes = new ArrayList<>();
    private final List<byte[]> packages = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Set<String> running = new HashSet<>();

    BotChanges(
            List<ListedStrategy.Bot> listed,
            Commands commands,
            OperatorConfig operator,
            String jars,
            boolean prunes,
            boolean startsStopped)
            throws IOException {
        this.commands = commands;
        this.operator = operator;
        this.jars = jars;
        final DeployedBots deployed;
        try (StatusClient http = new StatusClient(Duration.ofNanos(operator.timeoutNs()))) {
            deployed = DeployedBots.query(operator.cluster(), http);
        }
        for (final ListedStrategy.Bot bot : listed) {
            compare(bot, deployed.find(bot.name()).orElse(null), startsStopped);
        }
        for (final DeployedBots.Bot bot : deployed.bots()) {
            if (bot.isStarted() && listed.stream().noneMatch(each -> each.name().equals(bot.name()))) {
                if (!prunes) {
                    throw new IOException(bot.name()
                            + " runs, but is not in trading.strategies. Nothing was changed. List it again, or stop it with apply --prune; to close its trades, first run lockstep strategy exit "
                            + bot.name());
                }
                changes.add(new Change(DeploymentAction.STOP, bot.name(), ""));
                changes.add(new Change(DeploymentAction.REMOVE, bot.name(), ""));
                lines.add(bot.name() + ": stop. Its open trades keep their stops, but get no more exit signals");
            }
        }
    }

    private void compare(ListedStrategy.Bot bot, DeployedBots.@Nullable Bot known, boolean startsStopped)
            throws IOException {
        final Directory.Strategy strategy = new BotRegistry(commands).find(bot.name());
        final byte[] zip = bot.code().content().zip();
        final String digest = MemberFiles.digest(zip);
        if (known == null || !known.digest().equals(digest)) {
            packages.add(zip);
            changes.add(new Change(DeploymentAction.PUSH, bot.name(), digest));
            lines.add(bot.name()
                    + (known == null ? ": deploy" : ": replace version " + known.version() + ", and restart the bot"));
            if (known != null && known.isStarted() && (strategy == null || !strategy.isStopped())) {
                running.add(bot.name());
                if (strategy != null && bot.code().content().defines("on_start")) {
                    notes.add(
                            ("%1$s continues without a call of on_start, so what it sets there, such as the leverage, stays as it is."
                                            + " To call it: lockstep bot stop %1$s --wait && lockstep bot start %1$s")
                                    .formatted(bot.name()));
                }
            } else if (known != null && !startsStopped && !(known.isStarted() && isFaulted(strategy))) {
                notes.add(bot.name() + " is stopped, so its new version runs only after lockstep apply --start");
            }
            if (strategy != null && new BotRegistry(commands).hasPosition(strategy)) {
                lines.addAll(commands.desk()
                        .keepAliveUntil(
                                CompletableFuture.supplyAsync(() -> bot.code().effects(bot.name(), operator, jars))));
            }
        }
        if (known == null || (startsStopped && (!known.isStarted() || (strategy != null && strategy.isStopped())))) {
            changes.add(new Change(DeploymentAction.START, bot.name(), ""));
            lines.add(bot.name() + ": start");
        }
    }

    /** Its runner restarts it. */
    private static boolean isFaulted(Directory.@Nullable Strategy strategy) {
        return strategy != null && strategy.state() == StrategyState.FAULTED;
    }

    List<String> lines() {
        return lines;
    }

    List<String> notes() {
        return notes;
    }

    int started() {
        return (int) changes.stream()
                .filter(change -> change.action == DeploymentAction.START || running.contains(change.bot))
                .map(Change::bot)
                .distinct()
                .count();
    }

    List<byte[]> packages() {
        return packages;
    }

    /** Returns the number of bots whose code was deployed. */
    long send(Set<String> skipped) throws IOException {
        changes.removeIf(change -> skipped.contains(change.bot));
        for (final Change change : changes) {
            final var reason = commands.desk()
                    .carryOut(commands.desk()
                            .begin(new BotDeploymentChangedEncoder())
                            .action(change.action)
                            .bot(change.bot)
                            .runner(DeployedBots.ALL_RUNNERS)
                            .digest(change.digest)
                            .botVersion(0));
            if (reason != RejectReason.NONE) {
                throw new IOException(change.action + " of the bot " + change.bot + " was rejected: " + reason);
            }
        }
        return changes.stream()
                .filter(change -> change.action == DeploymentAction.PUSH)
                .count();
    }
}
