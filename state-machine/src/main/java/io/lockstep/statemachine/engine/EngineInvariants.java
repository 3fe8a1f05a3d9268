package io.lockstep.statemachine.engine;

import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.LegInvariants;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.risk.RiskScope;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.lockstep.statemachine.engine.time.TimerKind;
import io.lockstep.statemachine.engine.time.Timers;
import org.jspecify.annotations.Nullable;

/** What holds for the engine's state between two inputs. Stories and simulations check it after each input; members do not. */
public final class EngineInvariants {
    private EngineInvariants() {}

    /** @throws IllegalStateException if an invariant is violated */
    public static void check(EngineState state) {
        final String violation = violation(state);
        if (violation != null) {
            throw new IllegalStateException("an invariant is violated on " + violation);
        }
    }

    /** The first violated invariant; null if there is none. */
    public static @Nullable String violation(EngineState state) {
        for (int id = 0; id < state.shards().end(); id++) {
            final Shard shard = state.shards().find(id);
            final String violation = shard == null ? null : ofShard(state, shard);
            if (violation != null) {
                return "shard " + id + ": " + violation;
            }
        }
        for (int id = 0; id < state.scopes().end(Scope.STRATEGY); id++) {
            final RiskScope scope = state.scopes().find(Scope.STRATEGY, id);
            if (scope != null && scope.cause() == StateCause.PASS_LIMIT) {
                return "strategy " + id + ": the timers did not settle";
            }
        }
        return state.scopes().total().cause() == StateCause.PASS_LIMIT ? "the cell: the timers did not settle" : null;
    }

    private static @Nullable String ofShard(EngineState state, Shard shard) {
        if (shard.scope().cause() == StateCause.PASS_LIMIT) {
            return "the rules did not settle";
        } else if (!shard.owners().funding().isUpToDate()) {
            return "a change of an owner's position is missing from its history";
        }
        for (Owner owner = shard.owners().operator(); owner != null; owner = owner.next()) {
            final PortfolioLeg leg = owner.leg();
            final String violation = leg == null ? null : LegInvariants.violation(leg);
            if (violation != null) {
                return "strategy " + owner.id() + ": " + violation;
            }
        }
        int count = 0;
        long buyLots = 0;
        long sellLots = 0;
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            final String violation = ofOrder(state.timers(), order);
            if (violation != null) {
                return "order " + order.orderId() + ": " + violation;
            }
            count++;
            buyLots += order.side() == Side.BUY ? order.reservedLots() : 0;
            sellLots += order.side() == Side.SELL ? order.reservedLots() : 0;
        }
        if (buyLots != shard.exposure().workingLots(Side.BUY)
                || sellLots != shard.exposure().workingLots(Side.SELL)) {
            return "the exposure is not the sum of the orders' reservations";
        }
        return count == shard.scope().openOrders() ? null : "the count of open orders is wrong";
    }

    private static @Nullable String ofOrder(Timers timers, SyntheticOrder order) {
        final boolean hasTimer = order.sliceTimerId() != Timers.NONE;
        if (hasTimer && timers.find(TimerKind.ORDER_SLICE, order.orderId()) == Timers.NONE) {
            return "its timer is not scheduled";
        } else if (order.isArmed() && order.reservedLots() != 0) {
            return "it reserves a quantity before its trigger";
        } else if (order.attempt().isDeferred() && order.shard().backstops().first() == null) {
            return "it waits for a backstop that has ended";
        } else if (order.role().isExit() && order.isReady() && !hasTimer && !expectsChange(order.shard())) {
            return "a due exit has neither a timer nor an order to wait for";
        }
        return null;
    }

    /** Whether a timer or a response from the venue will make the reconciler review the shard. */
    private static boolean expectsChange(Shard shard) {
        for (SyntheticOrder order = shard.orders().first(); order != null; order = order.nextInShard()) {
            if (order.sliceTimerId() != Timers.NONE || !order.attempt().state().isFinal()) {
                return true;
            }
        }
        return false;
    }
}
