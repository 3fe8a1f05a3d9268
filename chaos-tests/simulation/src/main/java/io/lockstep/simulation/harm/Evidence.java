package io.lockstep.simulation.harm;

import io.lockstep.codecs.outbox.AnomalyDecoder;
import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ClusterObserver;
import io.lockstep.simulation.world.Markets;
import io.lockstep.simulation.world.TradedMarket;
import io.lockstep.simulation.world.World;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import java.util.Optional;

/** What all checks of harm share. */
record Evidence(World world, ClusterObserver observer, VenueFills fills, PnlWatch pnl, HedgeResults hedgeResults) {
    Markets markets() {
        return world.markets();
    }

    TradedMarket market(Owner owner) {
        return markets().get(owner.shardId());
    }

    long nowNs() {
        return world.time().nowNs();
    }

    /** The true price, whether or not the cell has received it. */
    long ticks(Owner owner) {
        return world.market().bidTicks(owner.shardId());
    }

    long lots(Owner owner) {
        return pnl.units(owner) / market(owner).unitsPerLot();
    }

    long minLots(Owner owner) {
        return market(owner).minLots(ticks(owner));
    }

    /** The sign of a position; 0 if it is below the venue's minimum order. */
    int side(Owner owner) {
        return Math.abs(lots(owner)) >= minLots(owner) ? Long.signum(lots(owner)) : 0;
    }

    /** Whether it must be closed or reported. A derivative has a minimum order only while other owners offset it, and a single position then waits (rule 8). */
    boolean isClosable(Owner owner, EngineState state) {
        final long lots = market(owner).inSteps(lots(owner));
        final boolean hasMinimum = market(owner).isSpot()
                || (owner.hedge(state) == null
                        && Long.signum(lots) * owner.shard(state).position().lots() < Math.abs(lots));
        return hasMinimum ? side(owner) != 0 : lots != 0;
    }

    /** The imbalance that a hedged position may keep: its tolerance or the larger minimum order, and a remainder that the first leg cannot close. */
    long toleratedLots(HedgedPosition position) {
        final Owner first = Owner.of(position, position.first());
        return Math.max(
                        position.get(HedgeSetting.TOLERANCE_LOTS),
                        Math.max(minLots(first), minLots(Owner.of(position, position.second()))))
                + (side(first) == 0 ? Math.abs(lots(first)) : 0);
    }

    long imbalanceLots(HedgedPosition position) {
        return lots(Owner.of(position, position.first())) + lots(Owner.of(position, position.second()));
    }

    /** The order of a step's fill, if it is the cell's. After a restore, the fill of a lost order can have the id of another order. */
    static Optional<SyntheticOrder> filledOrder(Step step) {
        return step.output(new FillAppliedDecoder(), _ -> true)
                .filter(_ -> step.output(
                                new AnomalyDecoder(), each -> each.kind().name().equals("FILL_OF_UNKNOWN_ORDER"))
                        .isEmpty())
                .map(each -> step.state().orders().find(each.orderId()));
    }

    void fail(Checker checker, String what) {
        observer.onViolation(checker, what);
    }
}
