package io.lockstep.statemachine.engine.legacy;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.BackstopAgenda;
import io.lockstep.statemachine.engine.order.ExitParts;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.Proposal;

/** Checks new orders against the portfolios and the exits that are waiting. */
final class LegacyAdmission implements ExitPolicy.Admission {
    private final OrderLists lists;
    private final BackstopAgenda backstops;
    private final Levels levels;

    LegacyAdmission(ExitParts parts, OrderLists lists) {
        this.lists = lists;
        backstops = parts.desk().backstopAgenda();
        levels = parts.state().levels();
    }

    @Override
    public RejectReason admit(ListKind kind, Proposal[] legs, int count, boolean isFirstHeld) {
        return lists.guard.check(kind, legs);
    }

    @Override
    public RejectReason checkRoom(ListKind kind, Proposal[] legs) {
        if (lists.displacement.isReserved(legs[0].shard(), legs[0].terms())) {
            return RejectReason.REDUCING;
        }
        if (levels.has(Behaviour.PROTECTED_POSITIONS) && lists.displacement.oversellsShare(legs[0])) {
            return legs[0].shard().instrument().kind().isSpot() ? RejectReason.BALANCE : RejectReason.REDUCE_ONLY;
        }
        return RejectReason.NONE;
    }

    @Override
    public void onAccepted(SyntheticOrder[] opened, Proposal[] legs, int count) {
        if (count > 1 && conflictsWithBackstop(opened[count - 1])) {
            backstops.keepTargetInEngine(opened[count - 1]);
        }
        for (int leg = 0; leg < count; leg++) {
            lists.guard.bind(opened[leg], legs, leg);
        }
    }

    private static boolean conflictsWithBackstop(SyntheticOrder exit) {
        final Shard shard = exit.shard();
        return shard.instrument().kind().isSpot()
                ? exit.terms().side() == Side.SELL
                : shard.owners().count() > 0
                        && (exit.terms().isReduceOnly()
                                || exit.terms().side().sign() * shard.owners().sharedLots(shard) < 0);
    }

    @Override
    public boolean displaces(Proposal proposal, RejectReason reason, boolean isOfEngine) {
        if (!isOfEngine && mayDisplaceExits(proposal, reason)) {
            lists.closing.open(proposal);
            return true;
        } else if ((isOfEngine || proposal.terms().isReduceOnly()) && lists.closing.displaces(proposal, reason)) {
            lists.closing.openDisplacing(proposal);
            return true;
        }
        return false;
    }

    private boolean mayDisplaceExits(Proposal proposal, RejectReason reason) {
        return (reason == RejectReason.BALANCE || reason == RejectReason.REDUCE_ONLY)
                && proposal.strategyId() != SyntheticOrder.NO_STRATEGY
                && levels.has(Behaviour.CLOSING_DISPLACES_EXITS)
                && lists.closing.isBlockedByTargets(proposal);
    }
}
