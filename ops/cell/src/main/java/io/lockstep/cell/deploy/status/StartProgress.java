package io.lockstep.cell.deploy.status;

import io.lockstep.process.deployment.DeployedProcess;
import io.lockstep.process.deployment.Deployment;
import io.lockstep.process.deployment.ProcessKind;
import io.lockstep.process.log.DeployedBots;
import io.lockstep.process.status.StatusJson;
import io.lockstep.statemachine.headline.Obstacle;
import io.lockstep.statemachine.headline.ShardGroup;
import io.lockstep.statemachine.headline.TradingStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a cell still lacks when its processes are ready.
 *
 * @param starting the edges and bots that need only time
 * @param able the strategies that can trade on some market
 * @param interrupted the others, if a restart can be the cause
 * @param isKnown whether the leader has responded
 */
public record StartProgress(Set<String> starting, Set<String> able, Set<String> interrupted, boolean isKnown) {
    private static final Set<Obstacle> AFTER_RESTART = Set.of(
            Obstacle.BOT_OFFLINE,
            Obstacle.BOT_CATCHING_UP,
            Obstacle.FAULTED,
            Obstacle.NO_GATEWAY,
            Obstacle.GATEWAY_NOT_TRADING,
            Obstacle.STALE_PRICES,
            Obstacle.STALE_VALUATION,
            Obstacle.IN_DOUBT,
            Obstacle.NO_BUDGET);

    public static StartProgress query(Deployment deployment, ProcessProbe client, CellStatus status) {
        final Optional<DeployedProcess> leader = deployment.all(ProcessKind.MEMBER).stream()
                .filter(each -> each.name().equals(status.leader()))
                .findFirst();
        final Optional<TradingStatus> trading = leader.flatMap(client::trading);
        if (trading.isEmpty()) {
            return new StartProgress(Set.of(), Set.of(), Set.of(), false);
        }
        final Set<String> supervised = leader
                .flatMap(each -> client.body(each, DeployedBots.ROUTE))
                .flatMap(json -> StatusJson.read(json, DeployedBots.class))
                .stream()
                .flatMap(each -> each.bots().stream())
                .map(DeployedBots.Bot::name)
                .filter(name -> hasRunner(name, status))
                .collect(Collectors.toSet());
        return of(
                trading.map(TradingStatus::strategies).orElse(List.of()),
                supervised,
                deployment.all(ProcessKind.EDGE).stream()
                        .filter(client::isEdgeBehind)
                        .map(DeployedProcess::name)
                        .toList());
    }

    /** Whether some runner has not seen the bot fail repeatedly. One failure is usual when the cell restarts. */
    private static boolean hasRunner(String bot, CellStatus status) {
        return status.processes().stream()
                .filter(row -> row.kind().equals(ProcessKind.RUNNER.label()))
                .flatMap(row -> Stream.ofNullable(row.status()))
                .anyMatch(runner -> runner.path("bots").findParents("name").stream()
                        .noneMatch(each -> each.path("name").asText().equals(bot)
                                && each.path("restarts").asInt() > 1));
    }

    /** @param supervised the bots that a runner is expected to start */
    static StartProgress of(List<ShardGroup> groups, Set<String> supervised, List<String> lateEdges) {
        final Set<String> starting = new TreeSet<>(lateEdges);
        final Set<String> able = new TreeSet<>();
        final Set<String> interrupted = new TreeSet<>();
        for (final ShardGroup group : groups) {
            if (group.obstacle() == Obstacle.NONE) {
                able.add(group.strategy());
            } else if (AFTER_RESTART.contains(group.obstacle())) {
                interrupted.add(group.strategy());
            }
            if (group.obstacle() == Obstacle.BOT_CATCHING_UP
                    || (group.obstacle() == Obstacle.BOT_OFFLINE && supervised.contains(group.strategy()))) {
                starting.add(group.strategy());
            }
        }
        interrupted.removeAll(able);
        return new StartProgress(starting, able, interrupted, true);
    }

    /** The names of what worked before a restart, and does not yet work again. */
    public List<String> missingSince(StartProgress before) {
        return isKnown
                ? Stream.concat(
                                starting.stream().filter(name -> !before.starting.contains(name)),
                                interrupted.stream().filter(before.able::contains))
                        .distinct()
                        .toList()
                : List.of("the leader");
    }
}
