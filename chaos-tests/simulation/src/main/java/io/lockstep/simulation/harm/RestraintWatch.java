package io.lockstep.simulation.harm;

import io.lockstep.codecs.log.LeaseRenewDecoder;
import io.lockstep.codecs.log.LeaseRequestDecoder;
import io.lockstep.codecs.log.StrategyCommandDecoder;
import io.lockstep.codecs.outbox.OrderChangedDecoder;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.NotSentCause;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.risk.TradingState;
import io.lockstep.statemachine.headline.HedgeFigures;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Once the log shows a failure or a halt, entries are held back, and a hedged position alerts. The engine has seen the cause, so no fault excuses a delay. */
final class RestraintWatch {
    /** The manual's 5 s for restoring the balance, and a margin. */
    private static final long ALERT_NS = 6 * VirtualTime.SECOND;

    private final Evidence evidence;
    private final Disturbances disturbances;
    private final Set<Integer> disconnectedAccounts = new HashSet<>();
    private final Set<Long> seenOrders = new HashSet<>();
    private final Map<HedgedPosition, Long> tradedBackNs = new HashMap<>();
    private Map<HedgedPosition, Long> oneSidedSinceNs = Map.of();

    RestraintWatch(Evidence evidence, Disturbances disturbances) {
        this.evidence = evidence;
        this.disturbances = disturbances;
    }

    void onStep(Step step) {
        final EngineState state = step.state();
        step.onInput(new LeaseRequestDecoder(), request -> disconnectedAccounts.remove(request.accountId()));
        step.onInput(new LeaseRenewDecoder(), renewal -> {
            if (renewal.notSentCode() != NotSentCause.DISCONNECTED.code()) {
                disconnectedAccounts.remove(renewal.accountId());
            } else if (renewal.epoch()
                    == state.accounts().get(renewal.accountId()).epoch()) {
                disconnectedAccounts.add(renewal.accountId());
            }
        });
        step.onInput(new StrategyCommandDecoder(), _ -> tradedBackNs.clear());
        step.onOutputs(
                new OrderChangedDecoder(),
                change -> { // an order is decided before it can be placed
                    final SyntheticOrder order = state.orders().find(change.orderId());
                    final HedgedPosition position =
                            order == null ? null : Owner.of(order).hedge(state);
                    if (order != null && seenOrders.add(order.orderId()) && position != null && step.isChecked()) {
                        checkOrder(order, position, step);
                    }
                });
        final Map<HedgedPosition, Long> earlier = oneSidedSinceNs;
        oneSidedSinceNs = new HashMap<>();
        for (HedgedPosition position : HedgeFigures.positions(state)) {
            if (step.isChecked() && Math.abs(evidence.imbalanceLots(position)) > evidence.toleratedLots(position)) {
                oneSidedSinceNs.put(
                        position, earlier.getOrDefault(position, state.clock().nowNs()));
            }
        }
    }

    private void checkOrder(SyntheticOrder order, HedgedPosition position, Step step) {
        final long nowNs = step.state().clock().nowNs();
        final Owner owner = Owner.of(order);
        final boolean isFirst = order.shard() == position.first().shard();
        final boolean grows = order.side().sign() * evidence.lots(owner) >= 0;
        if (order.hedgeRole() == HedgeRole.SLICE && isFirst) {
            final Owner second = Owner.of(position, position.second());
            if (disconnectedAccounts.contains(evidence.market(second).accountId())
                    && (grows || evidence.side(second) != 0)) {
                evidence.fail(Checker.HEDGED, owner + " sends a slice, although the other leg is disconnected");
            } else if (grows
                    && nowNs - tradedBackNs.getOrDefault(position, 0L) < position.get(HedgeSetting.COOLDOWN_NS)) {
                evidence.fail(Checker.BOUNDED, owner + " sends a slice in the cooldown after a failed hedge");
            }
        } else if (order.hedgeRole() == HedgeRole.NONE) {
            if (isEntry(order) && (position.hedgesFills() ? !isFirst : position.targetLots() != 0)) {
                evidence.fail(Checker.HEDGED, owner + " enters with an order whose fills nothing hedges");
            }
        } else if (order.hedgeRole() == HedgeRole.HEDGE) {
            if (grows && order.side().sign() * outsideLots(owner, step) < -evidence.toleratedLots(position)) {
                evidence.fail(Checker.BOUNDED, owner + " buys back what was reduced from outside");
            } else if (isFirst && !disturbances.existsSince(owner, oneSidedSinceNs.getOrDefault(position, 0L))) {
                tradedBackNs.put(position, nowNs);
            }
        }
    }

    /** The change of a position in this step, unless an order of its owner has filled. */
    private long outsideLots(Owner owner, Step step) {
        return Evidence.filledOrder(step)
                        .filter(each -> Owner.of(each).equals(owner))
                        .isPresent()
                ? 0
                : evidence.pnl().change(owner) / evidence.market(owner).unitsPerLot();
    }

    private boolean isEntry(SyntheticOrder order) {
        return !order.role().reduces()
                && !order.role().isExit()
                && !order.terms().isReduceOnly()
                && order.goal() != SyntheticOrder.Goal.CANCEL
                && order.side().sign() * evidence.lots(Owner.of(order)) >= 0;
    }

    void review(EngineState state) {
        for (SyntheticOrder order : Owner.openOrders(state)) {
            if (isEntry(order)
                    && !order.terms().isImmediate()
                    && Stream.of(state.scopes().of(order.shard(), order.strategyId()))
                            .anyMatch(each -> each.state() == TradingState.HALTED)) {
                evidence.fail(Checker.HALT, "entry " + order.orderId() + " of " + Owner.of(order) + " stays in a halt");
            }
        }
        oneSidedSinceNs.forEach((position, sinceNs) -> {
            final Owner first = Owner.of(position, position.first());
            if (state.clock().nowNs() - sinceNs > position.get(HedgeSetting.GIVE_UP_NS) + ALERT_NS
                    && Notice.alerts(state).stream()
                            .noneMatch(each -> each.kind() == Notice.Kind.UNHEDGED
                                    && first.trade(state).contains(each.position()))) {
                evidence.fail(Checker.HEDGED, first + " is one-sided beyond its deadline, without the alert");
            }
        });
    }
}
