package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.NotSentCause;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.ProposalDesk;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.TimeInForce;
import io.lockstep.statemachine.engine.portfolio.OrderSizes;
import io.lockstep.statemachine.engine.risk.Margins;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.Proposals;
import io.lockstep.statemachine.engine.strategy.StrategyRuntime;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.venue.SharedLeverage;

/** Checks and sends the orders of hedged positions, whether or not their strategies are running. */
final class HedgeOrders {
    private final EngineState state;
    private final OrderDesk desk;
    private final ProposalDesk proposalDesk;
    private final StrategyRuntime strategies;
    private final Margins margins;
    private final Proposals sent;
    private final Proposals previews;

    HedgeOrders(ExitParts parts, Margins margins) {
        state = parts.state();
        desk = parts.desk();
        proposalDesk = parts.proposals();
        strategies = parts.strategies();
        this.margins = margins;
        sent = new Proposals(state.limits(), state.orders());
        previews = new Proposals(state.limits(), state.orders());
    }

    /** The part of a quantity that fits into one order. */
    static long partLots(HedgeLeg leg, Side side, long lots) {
        final Shard shard = leg.shard();
        final long partLots = OrderSizes.firstPart(shard, lots, true);
        final long valueUnits = shard.instrument().notionalUnits(leg.touchTicks(side), partLots);
        final long maxUnits = shard.limit(RiskLimit.MAX_ORDER_NOTIONAL_UNITS);
        return valueUnits <= maxUnits || maxUnits <= 0 || partLots <= leg.freeLots(side)
                ? partLots
                : OrderSizes.toStep(shard, partLots / (valueUnits / maxUnits + 1));
    }

    /** Why an order could not trade now; NONE if nothing is known against it. */
    RejectReason check(HedgedPosition position, HedgeLeg leg, HedgeRole role, Side side, long lots) {
        final Shard shard = leg.shard();
        if (shard.account().hasKillFile(shard.shardId()) || shard.account().isRefused()) {
            return RejectReason.GATEWAY_BLOCKED;
        }
        previews.forget();
        final Proposal proposal = previews.submit(position.ownerId(), SyntheticOrder.NONE, shard, side, lots)
                .market();
        final RejectReason reason = desk.preview(describe(proposal, leg, role));
        if (reason == RejectReason.REDUCE_ONLY
                && position.hasPhase()
                && shard.instrument().kind().isSpot()
                && lots > leg.freeLots(side)) {
            return RejectReason.BALANCE; // the coins that it would sell are not its own
        }
        return reason == RejectReason.NONE
                        && SharedLeverage.delaysEntry(shard, position.ownerId(), role)
                        && lots > leg.freeLots(side)
                ? RejectReason.LEVERAGE_PENDING
                : reason;
    }

    /** Rule 2: the same for a leg of a slice, which gets no priority, and must leave enough margin. */
    RejectReason checkSlice(HedgedPosition position, HedgeLeg leg, HedgeRole role, Side side, long lots) {
        final Shard shard = leg.shard();
        final boolean reduces = lots <= leg.freeLots(side);
        final NotSentCause cause = NotSentCause.of(shard.account().notSentCode(shard.shardId()));
        if (cause != NotSentCause.UNKNOWN && !(reduces && cause == NotSentCause.EXITS_ONLY)) {
            return cause.reason();
        }
        final RejectReason reason =
                shard.inDoubt() > 0 ? RejectReason.SHARD_IN_DOUBT : check(position, leg, role, side, lots);
        if (reason != RejectReason.NONE
                || reduces
                || !margins.isKnown(shard)
                || side.sign() * shard.position().lots() + lots <= 0) {
            return reason;
        }
        final long neededUnits = margins.initialUnits(shard, side, lots);
        final long equityUnits = margins.equityUnits(shard);
        if (neededUnits == Money.OVERFLOW || equityUnits == Money.OVERFLOW) {
            return RejectReason.STALE_VALUATION;
        } else if (neededUnits > equityUnits) {
            return RejectReason.MARGIN;
        }
        final long minPpm = Math.max(position.get(HedgeSetting.PAUSE_AT_PPM), position.get(HedgeSetting.LEAVE_AT_PPM));
        return margins.liquidationDistanceAfterPpm(shard, side, lots) < minPpm
                ? RejectReason.LIQUIDATION_DISTANCE
                : RejectReason.NONE;
    }

    /** Whether the first leg would be within {@code leaveAtPpm} of its liquidation after its open orders on a side, and some lots more, have filled. */
    boolean wouldBeNearLiquidation(HedgedPosition position, Side side, long moreLots) {
        final Shard shard = position.first().shard();
        final long lots = shard.exposure().workingLots(side) + moreLots;
        if (!margins.isKnown(shard) || side.sign() * shard.position().lots() + lots <= 0) {
            return false;
        }
        final long distancePpm = margins.liquidationDistanceAfterPpm(shard, side, moreLots);
        return distancePpm != Money.OVERFLOW && distancePpm < position.get(HedgeSetting.LEAVE_AT_PPM);
    }

    /**
     * Whether the second leg could hedge a trade of the first. It records the obstacle if not.
     *
     * @param newLots the part of that trade which has no open order yet
     */
    boolean canHedge(HedgeRules rules, HedgedPosition position, Side firstSide, long units, long newLots) {
        if (!areLegsKnown(position)) {
            return false;
        }
        final HedgeLeg second = position.second();
        final Side side = firstSide.opposite();
        // The hedge also removes the tolerated imbalance, such as a fee in the coin.
        final long carriedUnits = position.isImbalanced() ? 0 : firstSide.sign() * position.imbalanceUnits();
        final boolean reduces = second.freeLots(side) > 0 && !second.isFlat();
        long lots = second.nearestLots(side, Math.max(0, units + carriedUnits), false);
        if (lots == 0 && !reduces && firstSide.sign() * position.first().units() < 0) {
            return true; // it closes a remainder that was too small to be hedged
        } else if (lots == 0) {
            lots = second.nearestLots(side, second.minUnits(), reduces);
        }
        return passes(position, second, rules.checkHedge(position, side, lots, newLots));
    }

    /** After a loss of records, an imbalance may only be a fill that has not been recovered yet. */
    boolean areLegsKnown(HedgedPosition position) {
        return isKnown(position, position.first()) && isKnown(position, position.second());
    }

    private boolean isKnown(HedgedPosition position, HedgeLeg leg) {
        final Shard shard = leg.shard();
        return passes(
                position,
                leg,
                awaitsComparison(leg)
                        ? RejectReason.SHARD_IN_DOUBT
                        : shard.owners().unowned().exists() ? RejectReason.UNOWNED_POSITION : RejectReason.NONE);
    }

    boolean awaitsComparison(HedgeLeg leg) {
        return state.recovery().awaitsComparison(leg.shard().account().accountId());
    }

    /** Records an obstacle, and returns whether there is none. */
    boolean passes(HedgedPosition position, HedgeLeg leg, RejectReason reason) {
        if (reason != RejectReason.NONE && position.obstacle == RejectReason.NONE) {
            position.obstacle = reason;
            position.isSecondBlocked = leg == position.second();
        }
        return reason == RejectReason.NONE;
    }

    /** Explains the obstacle in {@code archive why-not} and in backtests. */
    void explain(HedgedPosition position) {
        final StrategySlot slot = strategies.find(position.ownerId());
        if (slot != null && slot.context().host().trace() != null) {
            final Shard shard = position.blockedLeg().shard();
            strategies.note(
                    position.ownerId(),
                    shard,
                    "the hedged position waits for " + shard.instrument().symbol() + " in account "
                            + shard.account().accountId() + ": " + position.obstacle.meaning()
                            + (position.obstacle == RejectReason.DIFFERENT_ASSETS
                                    ? ". " + LegPrices.describe(position) + ". " + position.obstacle.remedy()
                                    : ""));
        }
    }

    /** Trades at once: within the slippage, or at market. Returns whether the order was accepted. */
    boolean take(HedgedPosition position, HedgeLeg leg, HedgeRole role, Side side, long lots, boolean isAtMarket) {
        final Proposal proposal = begin(position, leg, role, side, lots);
        if (isAtMarket || leg.failures > 1 || mustDisplace(position, leg, side, lots)) {
            proposal.market();
        } else {
            proposal.limit(limitTicks(leg, side, affordablePpm(position, leg, role, side, lots)))
                    .timeInForce(TimeInForce.IOC);
        }
        return send(position, leg, proposal);
    }

    /** A purchase was admitted at the best price, but the wallet and the limits value it at its limit price. So the slippage may have to shrink. */
    private long affordablePpm(HedgedPosition position, HedgeLeg leg, HedgeRole role, Side side, long lots) {
        long ppm = slippagePpm(position, leg);
        if (position.hasPhase() && side == Side.BUY && isAffordable(position, leg, role, lots, 0)) {
            while (ppm > 0 && !isAffordable(position, leg, role, lots, ppm)) {
                ppm /= 2;
            }
        }
        return ppm;
    }

    private boolean isAffordable(HedgedPosition position, HedgeLeg leg, HedgeRole role, long lots, long slippagePpm) {
        previews.forget();
        final Proposal proposal = previews.submit(position.ownerId(), SyntheticOrder.NONE, leg.shard(), Side.BUY, lots)
                .limit(limitTicks(leg, Side.BUY, slippagePpm))
                .timeInForce(TimeInForce.IOC);
        proposal.terms().moveToSteps(leg.shard().instrument().priceStepTicks());
        return desk.preview(describe(proposal, leg, role)) == RejectReason.NONE;
    }

    /** Whether the owner's resting orders, such as a take-profit, leave no room for a reduction. Only a market order displaces them. */
    static boolean mustDisplace(HedgedPosition position, HedgeLeg leg, Side side, long lots) {
        long roomLots = leg.freeLots(side);
        if (!position.hasPhase() || lots > roomLots) {
            return false;
        }
        for (SyntheticOrder order = leg.firstOrder(); order != null; order = leg.nextOrder(order)) {
            if (order.side() == side && !order.terms().isImmediate() && !order.isBackstop()) {
                roomLots -= order.attempt().liveLots();
            }
        }
        return lots > roomLots;
    }

    /** The price collar would reject a limit beyond it. It is measured from the mid price, so half of it is left for the spread. */
    private static long slippagePpm(HedgedPosition position, HedgeLeg leg) {
        final long ppm = position.get(HedgeSetting.SLIPPAGE_PPM);
        return position.hasPhase() ? Math.min(ppm, leg.shard().limit(RiskLimit.PRICE_COLLAR_PPM) / 2) : ppm;
    }

    /** It stops short of the cell's own quote, which is displaced only if it has the best price. */
    private static long limitTicks(HedgeLeg leg, Side side, long slippagePpm) {
        final long touchTicks = leg.touchTicks(side);
        final long stepTicks = leg.shard().instrument().priceStepTicks();
        final long ownTicks = leg.shard().book().ownQuotes().bestTicks(side.opposite());
        final long clearTicks = side.sign() * (ownTicks - touchTicks) - stepTicks;
        final long slippageTicks = Money.multiplyDivide(touchTicks, slippagePpm, Money.PPM);
        return touchTicks
                + side.sign() * (ownTicks > 0 && clearTicks >= 0 ? Math.min(clearTicks, slippageTicks) : slippageTicks);
    }

    /** Joins the best price of its own side. */
    void rest(HedgedPosition position, Side side, long lots) {
        final HedgeLeg leg = position.first();
        send(
                position,
                leg,
                begin(position, leg, HedgeRole.SLICE, side, lots)
                        .limit(leg.touchTicks(side.opposite()))
                        .postOnly(true));
    }

    private Proposal begin(HedgedPosition position, HedgeLeg leg, HedgeRole role, Side side, long lots) {
        sent.forget();
        return describe(
                sent.submit(position.ownerId(), state.orders().newOrderId(), leg.shard(), side, lots), leg, role);
    }

    private static Proposal describe(Proposal proposal, HedgeLeg leg, HedgeRole role) {
        proposal.terms().purpose().setHedgeRole(role);
        return proposal.reduceOnly(proposal.quantityLots() <= leg.freeLots(proposal.side()));
    }

    private boolean send(HedgedPosition position, HedgeLeg leg, Proposal proposal) {
        proposal.terms().moveToSteps(leg.shard().instrument().priceStepTicks());
        final RejectReason reason = proposalDesk.openForPortfolio(proposal);
        final boolean isAccepted = passes(position, leg, reason);
        if (!isAccepted) {
            HedgeOutcomes.onFailure(position, leg, reason, state.clock().nowNs());
        }
        return isAccepted;
    }

    void cancel(SyntheticOrder order, RejectReason reason) {
        if (order.goal() != SyntheticOrder.Goal.CANCEL) {
            desk.worker().cancel(order, reason);
        }
    }

    void reprice(SyntheticOrder order, long priceTicks) {
        desk.replace(order, priceTicks, order.quantityLots());
    }
}
