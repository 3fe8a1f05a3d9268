package io.lockstep.simulation.positions;

import io.lockstep.simulation.harm.Owner;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.StrategyBugs;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.Quarantine;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks {@link Checker#ISOLATED} at the input at which a portfolio strategy faults. An error that escapes the engine is {@link
 * Checker#THROWN}.
 */
final class FaultWatch {
    private final ClusterObserver observer;
    private final BitSet faulted = new BitSet();

    FaultWatch(ClusterObserver observer) {
        this.observer = observer;
    }

    void onApplied(EngineState state, @Nullable Quarantine quarantine) {
        for (int id : Traders.PORTFOLIOS) {
            final StrategySlot slot = state.strategies().find(id);
            final boolean isQuarantined = quarantine != null && quarantine.faults(id);
            if (isQuarantined && slot != null && slot.state() == StrategyState.RUNNING) {
                observer.onViolation(Checker.ISOLATED, "strategy " + id + " runs despite its quarantine");
            }
            if (slot == null || slot.state() != StrategyState.FAULTED) {
                faulted.clear(id);
            } else if (!faulted.get(id)) {
                faulted.set(id);
                check(state, slot, isQuarantined);
            }
        }
    }

    private void check(EngineState state, StrategySlot slot, boolean isQuarantined) {
        final RuntimeException fault = slot.lastFault(); // null after a restore
        if (fault != null
                && !isQuarantined
                && !fault.getStackTrace()[0].getClassName().equals(StrategyBugs.class.getName())) {
            observer.onViolation(
                    Checker.ISOLATED,
                    "strategy " + slot.strategyId() + " faulted outside its own bug: " + fault.getMessage());
        }
        for (SyntheticOrder order : Owner.openOrders(state)) {
            if (order.strategyId() == slot.strategyId()
                    && order.side().sign() * Owner.of(order).lots(state) >= 0
                    && !order.onlyCloses()
                    && !(order.isTriggered() && order.shard().owners().isExit(order))
                    && !order.terms().isReduceOnly()
                    && order.goal() != SyntheticOrder.Goal.CANCEL) {
                observer.onViolation(
                        Checker.ISOLATED, "entry " + order.orderId() + " outlived the fault of " + Owner.of(order));
            }
        }
    }
}
