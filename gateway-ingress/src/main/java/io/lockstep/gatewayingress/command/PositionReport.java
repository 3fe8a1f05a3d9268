package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.outbox.StateCause;
import io.lockstep.codecs.outbox.TradingState;
import io.lockstep.commands.ScopedCommand;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.Target;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.protection.HedgedLegs;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.wire.OwnedPositions;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Lists open positions with their owners and stops. */
final class PositionReport {
    private static final String NOT_LISTED = "positions may be unprotected, and could not be listed: ";

    private PositionReport() {}

    static List<OwnedPosition> within(ClusterQueries cell, Target target) {
        return cell.positions().stream()
                .filter(each -> switch (target.scope()) {
                    case TOTAL -> true;
                    case ACCOUNT, SHARD -> isOnShardOf(cell, target, each);
                    case STRATEGY ->
                        each.strategyId() == target.id()
                                || (each.strategyId() == SyntheticOrder.NO_STRATEGY
                                        && cell.directory().level() < Behaviour.OWNED_POSITIONS.level()
                                        && isOnShardOf(cell, target, each));
                })
                .toList();
    }

    private static boolean isOnShardOf(ClusterQueries cell, Target target, OwnedPosition position) {
        return cell.directory().shardsOf(target).stream().anyMatch(shard -> shard.id() == position.shardId());
    }

    static List<String> lines(ClusterQueries cell, Target target) {
        final List<OwnedPosition> all = cell.positions();
        final List<HedgedLegs> hedges = cell.hedges();
        final Set<String> lines = new LinkedHashSet<>();
        for (final OwnedPosition position : within(cell, target)) {
            lines.add(hedges.stream()
                    .filter(hedge -> hedge.hasLeg(position.strategyId(), position.shardId()))
                    .findFirst()
                    .map(hedge -> text(cell.directory(), hedge, all))
                    .orElseGet(() -> text(cell.directory(), position)));
        }
        return List.copyOf(lines);
    }

    /** One entry with both legs below it, whatever the scope. A leg of a balanced position needs no stop. */
    private static String text(Directory directory, HedgedLegs hedge, List<OwnedPosition> positions) {
        final Directory.Strategy owner = directory.findStrategy(hedge.ownerId());
        return "hedged position of " + (owner == null ? hedge.ownerId() : owner.name())
                + (hedge.isBalanced() ? ", balanced:" : ", NOT BALANCED:")
                + positions.stream()
                        .filter(leg -> hedge.hasLeg(leg.strategyId(), leg.shardId()))
                        .map(leg -> hedge.isBalanced() && leg.state() == StopState.NONE
                                ? directory.shard(leg.shardId()).quantityText(leg.lots()) + " on "
                                        + directory.shard(leg.shardId()).name()
                                : text(directory, leg))
                        .map(leg -> "\n    " + leg)
                        .collect(Collectors.joining());
    }

    /** The section of {@code command show}; empty without positions. */
    static String section(ClusterQueries cell) {
        final List<String> lines = lines(cell, Target.EVERYTHING);
        return lines.isEmpty() ? "" : "\npositions:\n  " + String.join("\n  ", lines);
    }

    /** The positions that a halt leaves, to append to its output. */
    static String open(Commands commands, Target target) {
        try {
            final List<String> lines = commands.query(cell -> lines(cell, target));
            return lines.isEmpty() ? "" : "\nthese positions stay open:\n  " + String.join("\n  ", lines);
        } catch (IOException e) {
            return "\n" + NOT_LISTED + e.getMessage();
        }
    }

    /** The positions whose stops will not work even after {@code unkill}, to append to its output. */
    static String unprotected(Commands commands, Target target) {
        try {
            return commands.query(cell -> within(cell, target).stream()
                    .filter(each -> each.state().isUnprotected() && each.state() != StopState.KILLED)
                    .map(each -> "\nUNPROTECTED: " + text(cell.directory(), each))
                    .collect(Collectors.joining()));
        } catch (IOException e) {
            return "\n" + NOT_LISTED + e.getMessage();
        }
    }

    /** The command has been executed, so a failure here is only a warning. */
    static void warnOfUnprotected(Commands commands, ScopedCommand command) {
        try {
            final Target target = commands.target(command);
            commands.warnings()
                    .addAll(commands.query(cell -> within(cell, target).stream()
                            .filter(each -> each.state().isUnprotected())
                            .map(each -> "UNPROTECTED: " + text(cell.directory(), each))
                            .toList()));
        } catch (IOException e) {
            commands.warnings().add(NOT_LISTED + e.getMessage());
        }
    }

    /** Warns of the positions that an accepted exit does not close. */
    static void warnOfUnclosed(Commands commands, Directory.Strategy before, boolean isForced) {
        try {
            commands.warnings().addAll(commands.query(cell -> unclosed(cell, before, isForced)));
        } catch (IOException e) {
            commands.warnings().add(NOT_LISTED + e.getMessage());
        }
    }

    private static List<String> unclosed(ClusterQueries cell, Directory.Strategy before, boolean isForced) {
        cell.forgetDirectory();
        final Directory directory = cell.directory();
        final boolean isPortfolio = cell.isPortfolio(before);
        final boolean wasOnlyStopped = !isPortfolio
                && !before.isStopped()
                && before.state() != StrategyState.FAULTED
                && directory.strategy(before.name()).isStopped()
                && (directory.level() < Behaviour.EXIT_WITHOUT_CALLBACK.level() || (!isForced && hasKill(cell)));
        return within(cell, Target.of(before)).stream()
                .filter(each -> !isPortfolio || each.strategyId() == before.id())
                .filter(each -> wasOnlyStopped || each.hasKillFile())
                .map(each -> "NOT CLOSED: " + text(directory, each)
                        + (each.hasKillFile()
                                ? ". A gateway's kill file blocks its orders: see lockstep status"
                                : ". The strategy has only stopped. To close it: lockstep close "
                                        + directory.typedName(directory.shard(each.shardId()))
                                        + " --owner "
                                        + (each.strategyId() == before.id()
                                                ? before.name()
                                                : OwnedPosition.UNASSIGNED)))
                .toList();
    }

    private static boolean hasKill(ClusterQueries cell) {
        return cell.riskStatus().scopes().stream()
                .anyMatch(scope -> scope.state() == TradingState.HALTED && scope.cause() == StateCause.COMMAND);
    }

    private static String text(Directory directory, OwnedPosition position) {
        final Directory.Shard shard = directory.shard(position.shardId());
        final Directory.Strategy owner = directory.findStrategy(position.strategyId());
        return OwnedPositions.text(
                        shard.name(),
                        owner == null ? OwnedPosition.UNASSIGNED : owner.name(),
                        shard.quantityText(position.lots()),
                        position.stopTicks() == 0 ? "" : shard.prices().number(position.stopTicks()),
                        position.state())
                + OwnedPositions.backstopText(
                        position.backstop().state(),
                        shard.quantityText(position.backstop().lots()),
                        shard.prices().number(position.backstop().ticks()));
    }
}
