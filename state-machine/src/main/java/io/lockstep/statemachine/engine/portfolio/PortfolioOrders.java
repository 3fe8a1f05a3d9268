package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Limits;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.order.ProposalDesk;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.Proposals;

/** Proposes the rebalancer's orders, one at a time, and gets each decision at once. */
final class PortfolioOrders {
    private final SyntheticOrders orders;
    private final ProposalDesk desk;
    private final Proposals proposals;

    PortfolioOrders(Limits limits, SyntheticOrders orders, ProposalDesk desk) {
        this.orders = orders;
        this.desk = desk;
        proposals = new Proposals(limits, orders);
    }

    /** @param lots negative to sell */
    Proposal begin(PortfolioLeg leg, long lots) {
        proposals.forget();
        final Side side = lots > 0 ? Side.BUY : Side.SELL;
        return proposals.submit(leg.portfolio().strategyId(), orders.newOrderId(), leg.shard(), side, Math.abs(lots));
    }

    /** A proposal with the id and terms of an order, to report its rejection. */
    Proposal describe(SyntheticOrder order) {
        proposals.forget();
        return proposals.submit(order.strategyId(), order.orderId(), order.shard(), order.terms());
    }

    RejectReason decide(Proposal proposal) {
        return desk.openForPortfolio(proposal);
    }

    /** The order is not sent until it is released. */
    RejectReason hold(Proposal proposal) {
        return desk.holdForPortfolio(proposal);
    }

    /** Reports a held order that failed its checks on release in the same way as one that failed them at once. */
    void reportRejection(SyntheticOrder order) {
        desk.report(describe(order), order.reason());
    }

    /** Returns the time of a retry, which the caller stores in the leg. */
    long wakeAfter(PortfolioLeg leg, long delayNs) {
        final long dueNs = leg.portfolio().nowNs() + delayNs;
        leg.portfolio().agenda().expect(dueNs);
        return dueNs;
    }
}
