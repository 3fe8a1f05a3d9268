package io.lockstep.gatewayingress.command;

import io.lockstep.commands.ControlStrategy;
import io.lockstep.commands.cell.Directory;
import io.lockstep.statemachine.engine.bot.BotKind;
import io.lockstep.statemachine.engine.hook.HookStrategy;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import java.io.IOException;
import java.util.List;

/** The strategies that the cell still runs although {@code cell.conf} no longer lists them. Bots and hooks are defined elsewhere. */
final class RemovedStrategies {
    private final List<Directory.Strategy> strategies;

    RemovedStrategies(Directory directory, CellConfig cell) {
        strategies = directory.strategies().stream()
                .filter(known -> !known.isStopped()
                        && !BotKind.isBot(known.kind())
                        && !known.kind().equals(HookStrategy.KIND))
                .filter(known -> cell.strategies().stream().noneMatch(listed -> listed.id() == known.id()))
                .toList();
    }

    List<String> names() {
        return strategies.stream().map(Directory.Strategy::name).toList();
    }

    void requireNone() throws IOException {
        if (!strategies.isEmpty()) {
            throw new IOException(
                    "the file no longer lists " + String.join(", ", names())
                            + ", which would keep trading. Nothing was changed. Add --prune to stop trading, or --keep-removed to continue");
        }
    }

    /** One line for each. */
    List<String> report() {
        return strategies.stream()
                .map(strategy -> strategy.name() + " is not in the file, but is still " + strategy.state()
                        + ": stop it with apply --prune, or close its position first with exit " + strategy.name())
                .toList();
    }

    /** Stops them all, and returns one line for each. */
    List<String> stop(Commands commands) throws IOException {
        for (Directory.Strategy strategy : strategies) {
            commands.executeIfApplicable(
                    new ControlStrategy(commands.directory().strategyReference(strategy.id()), StrategyAction.STOP));
        }
        return strategies.stream()
                .map(strategy ->
                        strategy.name() + " is not in the file and was stopped; its position, if any, stays open")
                .toList();
    }
}
