package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.AmendOrderDecoder;
import io.lockstep.codecs.log.CancelAllDecoder;
import io.lockstep.codecs.log.CancelOrderDecoder;
import io.lockstep.codecs.log.ExecutionReportDecoder;
import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.simulation.world.TradedWorld;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks {@link Checker#PROTECTED} for the size of manual and tick strategies' stops, which may cover only a part of their shared position.
 * That part grows with each fill of a bracket's entry, and shrinks only with the position or on an operator's command.
 */
final class SharedStopWatch {
    private static final Set<Integer> COMMANDS =
            Set.of(CancelOrderDecoder.TEMPLATE_ID, CancelAllDecoder.TEMPLATE_ID, AmendOrderDecoder.TEMPLATE_ID);

    private final ClusterObserver observer;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final long[] positions = new long[TradedWorld.SHARDS];
    private final long[] protectedLots = new long[TradedWorld.SHARDS];
    /** The ids of the entries whose stop was open before this input. */
    private Set<Long> entries = Set.of();

    SharedStopWatch(ClusterObserver observer) {
        this.observer = observer;
    }

    void onApplied(LogEntry entry, EngineState state) {
        final int input = entry.kind() == LogEntry.Kind.MESSAGE
                ? header.wrap(entry.bytes(), 0).templateId()
                : 0;
        final boolean isOfEntry = input == ExecutionReportDecoder.TEMPLATE_ID
                && entries.contains(new ExecutionReportDecoder()
                        .wrapAndApplyHeader(entry.bytes(), 0, header)
                        .orderId());
        final List<SyntheticOrder> open = Owner.openOrders(state);
        for (int id = 0; id < Math.min(positions.length, state.shards().end()); id++) {
            check(state, new Owner(id, SyntheticOrder.NO_STRATEGY), open, isOfEntry, COMMANDS.contains(input));
        }
        entries = open.stream()
                .filter(order -> isStop(order) && order.parentId() != SyntheticOrder.NONE)
                .map(SyntheticOrder::parentId)
                .collect(Collectors.toSet());
    }

    private void check(
            EngineState state, Owner owner, List<SyntheticOrder> open, boolean isOfEntry, boolean isCommand) {
        final int id = owner.shardId();
        final long position = owner.lots(state);
        final int side = Long.signum(position);
        long stopLots = 0;
        long closingLots = 0;
        for (SyntheticOrder order : open) {
            if (order.side().sign() == -side
                    && !order.isHeld()
                    && Owner.of(order).equals(owner)) {
                stopLots += isStop(order) ? order.leavesLots() : 0;
                final boolean takesProfit = order.terms().type() == OrderType.TAKE_PROFIT_MARKET && order.isTriggered();
                closingLots += order.terms().type() == OrderType.MARKET || takesProfit ? order.leavesLots() : 0;
            }
        }
        final long before = Math.max(0, side * positions[id]);
        final long growth = Math.abs(position) - before;
        final long due = Math.min(before, protectedLots[id]) + (isOfEntry ? growth : Math.min(0, growth));
        if (stopLots + closingLots < due && !isCommand && !owner.hasAlert(state)) {
            observer.onViolation(
                    Checker.PROTECTED,
                    owner + " has stops for " + stopLots + " lots in place of " + due + ", and no alert");
        }
        positions[id] = position;
        protectedLots[id] = stopLots;
    }

    private static boolean isStop(SyntheticOrder order) {
        return (order.terms().type() == OrderType.STOP_MARKET || order.terms().type() == OrderType.TRAILING_STOP)
                && order.goal() != SyntheticOrder.Goal.CANCEL;
    }
}
