package io.lockstep.simulation.harm;

import io.lockstep.codecs.log.StrategyCommandDecoder;
import io.lockstep.codecs.log.TradeCloseRequestedDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.simulation.programs.Decision;
import io.lockstep.simulation.world.Checker;
import io.lockstep.simulation.world.ModelledVenue;
import io.lockstep.simulation.world.TradedMarket;
import io.lockstep.simulation.world.VirtualTime;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.bot.IntentKind;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.protection.BlockedLegs;
import io.lockstep.statemachine.engine.risk.StateCause;
import io.lockstep.statemachine.headline.HedgeFigures;
import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.Position;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** No hedge stays one-sided, the cell itself makes none one-sided, and a hedged position leaves before its liquidation. */
final class HedgeWatch {
    /** The manual gives the first leg this long to restore the balance before the alert. */
    private static final long RESTORE_NS = 5 * VirtualTime.SECOND;

    /** An order that was sent before a leg was reported as down has ended after this time. */
    private static final long IN_FLIGHT_NS = 3 * VirtualTime.SECOND;

    /** The cell has a mark price and the account's balance within this time. */
    private static final long MARK_NS = 2 * VirtualTime.SECOND;

    /** A slice at market and its hedge take two round trips. */
    private static final long SLICE_NS = VirtualTime.SECOND / 2;

    private final Evidence evidence;
    private final Causes causes;
    private final Deadlines deadlines;
    private final Disturbances disturbances;

    /** Since when the cell has reported that a leg cannot trade. */
    private final Map<Owner, Long> downSinceNs = new HashMap<>();

    /** Since when a leg has been near its liquidation. Once the cell must have seen that, the leg has to be closed whole. */
    private final Map<Owner, Long> nearSinceNs = new HashMap<>();

    /** The outbox repeats its requests to a new gateway. */
    private final Set<Long> sentOrders = new HashSet<>();

    /** Those whose legs an operator or the owner has asked to close one by one. */
    private final Set<Integer> closedByRequest = new HashSet<>();

    /** The phase and obstacle that the world's story has last shown. */
    private final Map<Owner, List<?>> notedStatus = new HashMap<>();

    HedgeWatch(Evidence evidence, Deadlines deadlines, Causes causes, Disturbances disturbances) {
        this.causes = causes;
        this.evidence = evidence;
        this.deadlines = deadlines;
        this.disturbances = disturbances;
    }

    void onDecision(Decision decision) {
        if (decision.intents().stream()
                .anyMatch(each -> !each.hedges()
                        && each.kind() != IntentKind.HEDGE_SETTING
                        && each.kind() != IntentKind.STOP_LOSS)) {
            closedByRequest.add(decision.ownerId());
        }
    }

    void onStep(Step step) {
        nearSinceNs.keySet().removeIf(leg -> evidence.side(leg) == 0);
        // A fill in a price gap can begin near liquidation, and be closed again before the next review.
        Evidence.filledOrder(step).map(Owner::of).ifPresent(leg -> noteGuard(leg, step.state()));
        step.onInput(
                new TradeCloseRequestedDecoder(),
                close -> evidence.pnl().owners().stream()
                        .filter(each -> each.strategyId() == close.strategyId()
                                || (each.shardId() == close.shardId()
                                        && close.strategyId() == SyntheticOrder.NO_STRATEGY))
                        .forEach(each -> closedByRequest.add(each.strategyId())));
        step.onInput(new StrategyCommandDecoder(), command -> {
            if (command.action() == io.lockstep.codecs.log.StrategyAction.FORCE_EXIT) {
                closedByRequest.add(command.strategyId());
            }
        });
        step.onOutputs(new PlaceOrderDecoder(), place -> {
            final SyntheticOrder order = step.state().orders().find(place.orderId());
            if (order != null && sentOrders.add(order.orderId()) && step.isChecked()) {
                checkOrder(order, step.state());
            }
        });
    }

    /** A stop closes its own leg at any cost. A slice, and the close after a loss limit, wait for both legs. */
    private void checkOrder(SyntheticOrder order, EngineState state) {
        final Owner owner = new Owner(order.shard().shardId(), order.ownerId());
        final HedgedPosition position = owner.hedge(state);
        if (position == null || !(order.hedgeRole() == HedgeRole.SLICE || isCloseOnLoss(order, owner, state))) {
            return;
        }
        final long imbalance = evidence.imbalanceLots(position);
        final boolean widens = Math.abs(imbalance + order.side().sign() * order.leavesLots())
                > Math.max(Math.abs(imbalance), evidence.toleratedLots(position));
        if (widens
                && owner.trade(state).stream()
                        .anyMatch(each -> !each.equals(owner)
                                && isDown(each, state)
                                && evidence.nowNs() - downSinceNs.getOrDefault(each, Long.MAX_VALUE) > IN_FLIGHT_NS)) {
            evidence.fail(
                    Checker.HEDGED,
                    owner + " trades alone with order " + order.orderId()
                            + ", although the other leg is reported as down");
        }
    }

    private static boolean isDown(Owner leg, EngineState state) {
        return BlockedLegs.reason(state, leg.strategyId(), leg.shard(state)) != RejectReason.NONE;
    }

    private boolean isCloseOnLoss(SyntheticOrder order, Owner owner, EngineState state) {
        final PortfolioLeg leg = order.shard().owners().find(owner.strategyId());
        return order.role() == OrderRole.CLOSE
                && !closedByRequest.contains(owner.strategyId())
                && (leg == null || leg.target().isForcedOut())
                && Stream.of(state.scopes().of(order.shard(), owner.strategyId()))
                        .anyMatch(each -> each.cause() == StateCause.DAILY_LOSS || each.cause() == StateCause.DRAWDOWN);
    }

    void review(EngineState state) {
        for (HedgedPosition position : HedgeFigures.positions(state)) {
            final Owner first = Owner.of(position, position.first());
            if (Math.abs(evidence.imbalanceLots(position)) > evidence.toleratedLots(position)) {
                deadlines.report(
                        new Deadlines.Harm(Checker.HEDGED, first, "stays one-sided", evidence.lots(first)),
                        position.get(HedgeSetting.GIVE_UP_NS) + RESTORE_NS,
                        EnumSet.of(Notice.Kind.UNHEDGED),
                        state);
            }
            first.trade(state).forEach(leg -> review(position, leg, state));
            final List<?> status = List.of(position.phase(), position.obstacle());
            if (!status.equals(notedStatus.put(first, status))) {
                evidence.observer().onNote("the hedged position of " + first + " is " + status);
            }
        }
    }

    private void review(HedgedPosition position, Owner leg, EngineState state) {
        if (!isDown(leg, state)) {
            downSinceNs.remove(leg);
        } else {
            downSinceNs.putIfAbsent(leg, evidence.nowNs());
        }
        final double distance = distance(leg);
        final double guarded = position.get(HedgeSetting.LEAVE_AT_PPM) / 1e6;
        noteGuard(leg, state);
        final long nearNs = evidence.nowNs() - nearSinceNs.getOrDefault(leg, evidence.nowNs());
        final boolean isUnseen =
                !position.isNearLiquidation() && evidence.world().troubles().hasUnreadTransfer(leg.shardId());
        if (evidence.side(leg) == 0
                || (isUnseen && nearNs == 0)
                || (distance >= 0.8 * guarded && (nearNs < MARK_NS || causes.isTroubled(leg)))) {
            nearSinceNs.remove(leg);
        } else {
            nearSinceNs.putIfAbsent(leg, evidence.nowNs());
            final boolean isSlowed = leg.trade(state).stream().anyMatch(causes::ordersFail);
            deadlines.report(
                    new Deadlines.Harm(
                            Checker.GUARDED,
                            leg,
                            position.isLeaving()
                                    ? "leaves too slowly before its liquidation"
                                    : "does not leave before its account is liquidated",
                            isSlowed ? evidence.lots(leg) : 0),
                    2 * position.get(HedgeSetting.RETRY_NS) + position.get(HedgeSetting.SLICES) * SLICE_NS,
                    EnumSet.of(Notice.Kind.UNHEDGED, Notice.Kind.HEDGE_WAITS, Notice.Kind.UNPROTECTED),
                    state);
        }
    }

    /** The margin guard may close a leg that is this near to its liquidation, because the cell's estimate may be more cautious. */
    private void noteGuard(Owner leg, EngineState state) {
        final HedgedPosition position = leg.hedge(state);
        if (position != null && distance(leg) < 2.0 * position.get(HedgeSetting.LEAVE_AT_PPM) / 1e6 + 0.01) {
            disturbances.note(leg, state);
        }
    }

    /** By the venue's ledger: the move of the leg's price, or of all prices together, that liquidates it. Infinite if closing the leg would not help. */
    private double distance(Owner leg) {
        final TradedMarket market = evidence.market(leg);
        final ModelledVenue venue = evidence.world().venue(market);
        final PaperAccount account = venue.account(market);
        final Holding holding = account.holding(venue.listing(market));
        final int side = Long.signum(evidence.lots(leg));
        if (market.isSpot() || side * holding.positionLots() <= 0) {
            return Double.POSITIVE_INFINITY;
        }
        final Position held = holding.held().stream()
                .filter(each -> side * each.lots() > 0)
                .findFirst()
                .orElseThrow();
        final long ticks = venue.exchange().margins().liquidationTicks(account, held);
        final double alone = ticks <= 0 ? Double.POSITIVE_INFINITY : side * (1 - (double) ticks / evidence.ticks(leg));
        long netUnits = 0;
        for (TradedMarket each : evidence.markets().ofAccount(market.accountId())) {
            final long lots = account.holding(venue.listing(each)).positionLots();
            if (lots != 0 && account.settings().isIsolated(venue.listing(each))) {
                return alone;
            }
            netUnits += each.valueUnits(evidence.world().market().bidTicks(each.id()), lots);
        }
        final var margin = venue.exchange().margins().margin(account, "USDT");
        return side * netUnits <= 0
                ? alone
                : Math.min(alone, (double) (margin.balanceUnits() - margin.maintenanceUnits()) / Math.abs(netUnits));
    }
}
