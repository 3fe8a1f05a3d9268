package io.lockstep.simulation.positions;

import io.lockstep.codecs.log.MessageHeaderDecoder;
import io.lockstep.codecs.log.PairsSelectedDecoder;
import io.lockstep.simulation.harm.ApiView;
import io.lockstep.simulation.harm.Owner;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.LogEntry;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Checks {@link Checker.MANAGED} after every input, from its own record of the selections in the log. */
final class SelectionWatch {
    private final ClusterObserver observer;
    private final Map<Integer, Set<Integer>> selectedShards = new HashMap<>();
    private long lastOrderId;

    SelectionWatch(ClusterObserver observer) {
        this.observer = observer;
    }

    void onApplied(LogEntry entry, EngineState state) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        if (entry.bytes().capacity() >= header.encodedLength()
                && header.wrap(entry.bytes(), 0).templateId() == PairsSelectedDecoder.TEMPLATE_ID) {
            record(new PairsSelectedDecoder().wrapAndApplyHeader(entry.bytes(), 0, header), state);
        }
        for (SyntheticOrder order : Owner.openOrders(state)) {
            final Set<Integer> selected = selectedShards.get(order.strategyId());
            final PortfolioLeg leg = order.shard().owners().find(order.strategyId());
            if (selected != null
                    && leg != null
                    && leg.lots() == 0
                    && !selected.contains(order.shard().shardId())
                    && enters(order)) {
                observer.onViolation(
                        Checker.MANAGED,
                        "order " + order.orderId() + " of " + Owner.of(order) + " enters a pair that is not selected");
            }
        }
        lastOrderId = state.orders().nextOrderId() - 1;
    }

    private boolean enters(SyntheticOrder order) {
        return order.terms().type() == OrderType.LIMIT
                ? !order.isHeld() && order.goal() != SyntheticOrder.Goal.CANCEL
                : order.terms().type() == OrderType.MARKET && order.orderId() > lastOrderId;
    }

    /** The engine's time of selection only shows whether it has accepted the input. */
    private void record(PairsSelectedDecoder message, EngineState state) {
        final StrategySlot slot = state.strategies().find(message.strategyId());
        final StrategyPortfolio portfolio = slot == null ? null : slot.portfolio();
        if (portfolio == null || !portfolio.rules().pairs().exists()) {
            selectedShards.remove(message.strategyId());
        } else if (portfolio.rules().pairs().timeNs() == state.clock().nowNs()) {
            final Set<Integer> shards = new HashSet<>();
            message.shards().forEach(each -> shards.add(each.shardId()));
            // A selection with a removed pair is rejected, and can have the time of the one before it.
            if (shards.stream().allMatch(id -> new ApiView(state).trades(message.strategyId(), id))) {
                selectedShards.put(message.strategyId(), shards);
            }
        }
    }
}
