package io.lockstep.statemachine.engine.exit;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.BackstopAgenda;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderDesk;
import io.lockstep.statemachine.engine.order.OrderRole;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.TriggerBy;
import io.lockstep.statemachine.engine.portfolio.Owner;
import io.lockstep.statemachine.engine.portfolio.PortfolioAgenda;
import io.lockstep.statemachine.engine.protection.OwnerStops;
import io.lockstep.statemachine.engine.risk.ExitRules;
import io.lockstep.statemachine.engine.risk.RiskEngine;
import io.lockstep.statemachine.engine.risk.RiskScopes;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategyRegistry;
import io.lockstep.statemachine.engine.venue.SharedLeverage;

/** Gives new orders their roles, and rejects those that would interfere with another owner or with a due exit. */
final class OrderAdmission implements ExitPolicy.Admission {
    private final RiskScopes scopes;
    private final StrategyRegistry strategies;
    private final RiskEngine risk;
    private final PortfolioAgenda agenda;
    private final BackstopAgenda backstops;
    private final NewExits exits;
    private final TradeEnds ends;

    OrderAdmission(ExitParts parts, NewExits exits, TradeEnds ends) {
        scopes = parts.state().scopes();
        strategies = parts.state().strategies();
        risk = parts.risk();
        agenda = parts.strategies().agenda();
        backstops = parts.desk().backstopAgenda();
        this.exits = exits;
        this.ends = ends;
    }

    @Override
    public RejectReason admit(ListKind kind, Proposal[] legs, int count, boolean isFirstHeld) {
        final boolean isProtected = count > 1
                && legs[1].shard() == legs[0].shard()
                && Roles.protects(kind, legs[0].side(), legs[1].terms());
        for (int leg = 0; leg < count; leg++) {
            final Shard shard = legs[leg].shard();
            final OrderTerms terms = legs[leg].terms();
            final int senderId = legs[leg].strategyId();
            final boolean isHeld = isFirstHeld || OrderDesk.isHeld(kind, leg);
            if (isProtected && leg > 0) {
                Roles.setChild(shard, senderId, terms);
            } else if (isProtected && !Roles.mustReduce(shard, senderId, terms)) {
                terms.purpose().set(OrderRole.PROTECTED_ENTRY, senderId, 0);
            } else if (terms.type().isTriggered() || (kind == ListKind.OCO && terms.type() == OrderType.LIMIT)) {
                Roles.setConditional(strategies, shard, senderId, terms, terms.quantityLots());
            } else {
                Roles.setPlain(shard, senderId, terms, isHeld);
            }
            if (Holdings.openingLots(shard, terms) > 0 && risk.isHalted(shard, senderId)) {
                terms.purpose().setExtraLots(0);
            }
            if (terms.type().isTriggered()
                    && terms.triggerBy() == TriggerBy.MARK
                    && shard.instrument().kind().isSpot()) {
                return RejectReason.TRIGGER_PRICE;
            } else if (!isHeld && opposesPortfolio(shard, senderId, terms)) {
                return RejectReason.OPPOSITE_POSITION;
            } else if (senderId != Owner.OPERATOR && !obtainsLeverage(shard, senderId, terms)) {
                return RejectReason.LEVERAGE_DIFFERS;
            }
        }
        return RejectReason.NONE;
    }

    /** Another owner may have changed the leverage since the strategy's request, which its entry therefore repeats. */
    private boolean obtainsLeverage(Shard shard, int senderId, OrderTerms terms) {
        if (!SharedLeverage.differsFor(shard, senderId)
                || !SharedLeverage.appliesTo(shard, senderId, terms.purpose().hedgeRole())
                || terms.purpose().role().reduces()
                || terms.quantityLots() <= Claims.freeLots(shard, senderId, terms.side())) {
            return true;
        }
        if (risk.isHalted(shard, senderId)) {
            return true; // the halt rejects it
        }
        agenda.repeatLeverage(shard, shard.owners().get(senderId));
        return !SharedLeverage.differsFor(shard, senderId);
    }

    /** Such an order is usually meant for the portfolio's position, which it would not protect. */
    private static boolean opposesPortfolio(Shard shard, int senderId, OrderTerms terms) {
        final Side side = terms.side();
        if (!Roles.isOpposed(shard, terms.purpose().ownerId(senderId), side)) {
            return false;
        }
        final long ownLots = Holdings.lots(shard, senderId, side);
        if (terms.purpose().role().isExit()) {
            return ownLots + terms.purpose().extraLots() + Claims.enteringLots(shard, senderId, side) == 0;
        }
        final long lots = Math.max(0, terms.quantityLots());
        return lots - ownLots > (Holdings.isSpotSale(shard, side) ? Holdings.unownedLots(shard, lots) : 0);
    }

    @Override
    public RejectReason checkRoom(ListKind kind, Proposal[] legs) {
        final RejectReason reason = checkRoom(legs[0]);
        return reason == RejectReason.NONE && kind == ListKind.OCO ? checkRoom(legs[1]) : reason;
    }

    private RejectReason checkRoom(Proposal proposal) {
        final Shard shard = proposal.shard();
        final OrderTerms terms = proposal.terms();
        final int senderId = proposal.strategyId();
        final OrderRole role = terms.purpose().role();
        if (role == OrderRole.ENTRY
                && (Roles.mustReduce(shard, senderId, terms)
                        || (shard.owners().find(senderId) != null && isMarketClose(proposal)))) {
            return !shard.positionSide().permits(terms.side().sign()) && !terms.isReduceOnly()
                    ? RejectReason.POSITION_SIDE
                    : RejectReason.REDUCE_ONLY;
        } else if (!shard.orders().followPosition() && !shard.owners().includePortfolio()) {
            return RejectReason.NONE;
        } else if (senderId != Owner.OPERATOR && isMarketClose(proposal) && Claims.isShardClosing(shard)) {
            return RejectReason.REDUCE_ONLY;
        } else if (terms.type() == OrderType.LIMIT && !role.isExit() && Room.isAwaited(shard, terms.side(), 0)) {
            return RejectReason.REDUCING;
        }
        return !role.reduces() && sharesBackstop(proposal) ? RejectReason.SHARED_BACKSTOP : RejectReason.NONE;
    }

    private static boolean isMarketClose(Proposal proposal) {
        return proposal.terms().type() == OrderType.MARKET
                && proposal.quantityLots() <= Holdings.lots(proposal.shard(), proposal.strategyId(), proposal.side());
    }

    /** Whether a new owner would join a position on which all permitted backstops are taken. */
    private boolean sharesBackstop(Proposal entry) {
        final Shard shard = entry.shard();
        final int senderId = entry.strategyId();
        return OwnerStops.areBackstopsTaken(scopes, shard, senderId)
                && entry.quantityLots()
                        > Holdings.lots(shard, entry.terms().purpose().ownerId(senderId), entry.side());
    }

    @Override
    public void onAccepted(SyntheticOrder[] opened, Proposal[] legs, int count) {
        final SyntheticOrder last = opened[count - 1];
        final Shard shard = last.shard();
        if (count > 1
                && last.role().isExit()
                && (shard.instrument().kind().isSpot()
                        ? last.side() == Side.SELL
                        : shard.owners().count() > 0)) {
            backstops.keepTargetInEngine(last);
        } else if (count == 1) {
            ends.onAccepted(last);
        }
    }

    @Override
    public void onResize(SyntheticOrder order, long quantityLots) {
        Roles.resize(order, quantityLots);
    }

    /** A market order within its owner's position becomes a close, for which resting orders give way. */
    @Override
    public boolean displaces(Proposal proposal, RejectReason reason, boolean isOfEngine) {
        final Shard shard = proposal.shard();
        final OrderTerms terms = proposal.terms();
        final int senderId = proposal.strategyId();
        if (terms.type() != OrderType.MARKET
                || terms.algorithm() != Algorithm.NONE
                || terms.purpose().role() != OrderRole.ENTRY
                || reason == RejectReason.INVALID_VALUE
                || reason == RejectReason.EXPIRY_PASSED
                || reason == RejectReason.HEDGE_BLOCKED
                || (senderId == Owner.OPERATOR && !terms.isReduceOnly())) {
            return false;
        }
        final int ownerId = Roles.reducedOwner(shard, senderId, terms);
        if (!isBlockedByOrders(proposal, ownerId)) {
            return false;
        }
        terms.purpose().set(OrderRole.CLOSE, ownerId, 0);
        final RejectReason asClose = risk.checkOrder(shard, senderId, terms, terms.quantityLots());
        if (asClose != RejectReason.NONE && asClose != RejectReason.REDUCE_ONLY) {
            return false;
        }
        ends.onAccepted(exits.open(proposal.orderId(), shard, senderId, terms));
        return true;
    }

    /** An operator's close also follows the orders in flight, because any of them may leave a rest. */
    private static boolean isBlockedByOrders(Proposal close, int ownerId) {
        final Shard shard = close.shard();
        final long inFlightLots = ExitRules.isOperatorClose(shard, close.strategyId(), close.terms())
                ? 0
                : Claims.inFlightLots(shard, ownerId, close.side());
        return close.quantityLots() > 0
                && close.quantityLots() <= Holdings.lots(shard, ownerId, close.side()) - inFlightLots;
    }
}
