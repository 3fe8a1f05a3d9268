package io.lockstep.simulation.harm;

import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.headline.HedgeFigures;
import java.util.HashMap;
import java.util.Map;

/** The engine's orders for a hedged position keep to its settings for slices, slippage and maker orders. */
final class SliceWatch {
    private final Evidence evidence;

    /** By first leg, the largest part that any target or position so far can have needed. */
    private final Map<Owner, Long> partLots = new HashMap<>();

    private final Map<Long, Long> restsSinceNs = new HashMap<>();

    SliceWatch(Evidence evidence) {
        this.evidence = evidence;
    }

    void onStep(Step step) {
        for (HedgedPosition position : HedgeFigures.positions(step.state())) {
            final Owner first = Owner.of(position, position.first());
            final long lots = Math.max(Math.abs(position.targetLots()), Math.abs(evidence.lots(first)));
            partLots.merge(first, Math.ceilDiv(lots, position.get(HedgeSetting.SLICES)), Math::max);
            if (Evidence.filledOrder(step)
                    .filter(each -> each.hedgeRole() == HedgeRole.SLICE
                            && each.terms().quantityLots() <= largestSlice(first, position))
                    .isEmpty()) {
                // The current slice keeps its goal, and so also undoes any other change of its leg.
                // That includes a slice that an operator has enlarged after it passed the check.
                partLots.merge(
                        first,
                        Math.abs(evidence.pnl().change(first))
                                / evidence.market(first).unitsPerLot(),
                        Long::sum);
            }
        }
    }

    private long largestSlice(Owner first, HedgedPosition position) {
        return partLots.getOrDefault(first, 0L) + 3 * evidence.toleratedLots(position);
    }

    void check(SyntheticOrder order, EngineState state) {
        final Owner owner = Owner.of(order);
        final HedgedPosition position = owner.hedge(state);
        if (position == null || order.hedgeRole() == HedgeRole.NONE) {
            return;
        }
        if (order.hedgeRole() == HedgeRole.SLICE
                && order.shard() == position.first().shard()
                && order.leavesLots() > largestSlice(owner, position)) {
            evidence.fail(Checker.BOUNDED, owner + " trades " + order.leavesLots() + " lots in one slice");
        }
        final int side = order.side().sign();
        final long touchTicks = side > 0
                ? order.shard().book().askTicks()
                : order.shard().book().bidTicks();
        final long beyondTicks = side * (order.priceTicks() - touchTicks);
        final boolean isPriceRight = order.terms().isImmediate()
                ? beyondTicks >= 0 && beyondTicks <= touchTicks * position.get(HedgeSetting.SLIPPAGE_PPM) / 1_000_000
                : beyondTicks < 0 && order.terms().isPostOnly() && position.get(HedgeSetting.MAKER_FOR_NS) > 0;
        if (order.terms().type() == OrderType.LIMIT && !isPriceRight) {
            evidence.fail(
                    Checker.BOUNDED,
                    "order " + order.orderId() + " of " + owner + " has a limit that its settings do not permit");
        }
    }

    void review(EngineState state) {
        final long nowNs = state.clock().nowNs();
        for (SyntheticOrder order : Owner.openOrders(state)) {
            final HedgedPosition position = Owner.of(order).hedge(state);
            if (position != null
                    && order.hedgeRole() == HedgeRole.SLICE
                    && !order.terms().isImmediate()
                    && order.goal() != SyntheticOrder.Goal.CANCEL
                    && nowNs - restsSinceNs.computeIfAbsent(order.orderId(), _ -> nowNs)
                            > position.get(HedgeSetting.MAKER_FOR_NS) + VirtualTime.SECOND) {
                evidence.fail(
                        Checker.BOUNDED,
                        "slice " + order.orderId() + " of " + Owner.of(order) + " rests beyond its time");
            }
        }
    }
}
