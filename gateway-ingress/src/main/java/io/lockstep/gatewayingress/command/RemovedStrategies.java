package io.lockstep.gatewayingress.command;

import io.lockstep.codecs.log.StrategyAction;
import io.lockstep.codecs.outbox.RejectReason;
import io.lockstep.codecs.outbox.StrategyState;
import java.io.IOException;
import java.util.List;

/** The strategies that the cell still runs although {@code cell.conf} no longer lists them. */
final class RemovedStrategies {
    private final List<Directory.Strategy> strategies;

    RemovedStrategies(Directory directory, CellConfig cell) {
        strategies = directory.strategies().stream()
                .filter(known -> known.state() != StrategyState.STOPPED && known.state() != StrategyState.FAULTED)
                .filter(known -> cell.strategies().stream().noneMatch(listed -> listed.id() == known.id()))
                .toList();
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
            final RejectReason reason = commands.command(strategy, StrategyAction.STOP);
            if (reason != RejectReason.WRONG_STATE) { // it has stopped in the meantime
                commands.must("stop " + strategy.name(), reason);
            }
        }
        return strategies.stream()
                .map(strategy ->
                        strategy.name() + " is not in the file and was stopped; its position, if any, stays open")
                .toList();
    }
}
