package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.RejectReason;

/** The numbers of a hedged position, in the order in which snapshots store them. */
public final class HedgeValues {
    private static final RejectReason[] REASONS = RejectReason.values();

    /** A writer returns the value that it gets, and a reader the stored one. */
    @FunctionalInterface
    public interface Visitor {
        long visit(long value);
    }

    private HedgeValues() {}

    public static void visit(HedgedPosition position, Visitor visitor) {
        position.targetUnits = visitor.visit(position.targetUnits);
        position.sliceUnits = visitor.visit(position.sliceUnits);
        position.goalUnits = visitor.visit(position.goalUnits);
        position.sliceNs = visitor.visit(position.sliceNs);
        position.pricedNs = visitor.visit(position.pricedNs);
        position.growAtNs = visitor.visit(position.growAtNs);
        position.failedNs = visitor.visit(position.failedNs);
        position.failures = visitor.visit(position.failures);
        position.imbalanceNs = visitor.visit(position.imbalanceNs);
        position.blockedNs = visitor.visit(position.blockedNs);
        position.referenceTicks = visitor.visit(position.referenceTicks);
        position.unhedgedNs = visitor.visit(position.unhedgedNs);
        position.longestUnhedgedNs = visitor.visit(position.longestUnhedgedNs);
        position.slippageUnits = visitor.visit(position.slippageUnits);
        position.hedgedValueUnits = visitor.visit(position.hedgedValueUnits);
        position.timerId = visitor.visit(position.timerId);
        position.first().knownUnits = visitor.visit(position.first().knownUnits);
        position.first().failures = visitor.visit(position.first().failures);
        position.first().retryAtNs = visitor.visit(position.first().retryAtNs);
        position.second().knownUnits = visitor.visit(position.second().knownUnits);
        position.second().failures = visitor.visit(position.second().failures);
        position.second().retryAtNs = visitor.visit(position.second().retryAtNs);
        position.hedgesFills = visitor.visit(position.hedgesFills ? 1 : 0) != 0;
        position.holdsSize = visitor.visit(position.holdsSize ? 1 : 0) != 0;
        position.unseenNs = visitor.visit(position.unseenNs);
        position.fillAgeNs = visitor.visit(position.fillAgeNs);
        position.isLeaving = visitor.visit(position.isLeaving ? 1 : 0) != 0;
        position.isNearLiquidation = visitor.visit(position.isNearLiquidation ? 1 : 0) != 0;
        position.isFollowing = visitor.visit(position.isFollowing ? 1 : 0) != 0;
        position.hasFollowed = visitor.visit(position.hasFollowed ? 1 : 0) != 0;
        position.isSuspended = visitor.visit(position.isSuspended ? 1 : 0) != 0;
        position.isSecondBlocked = visitor.visit(position.isSecondBlocked ? 1 : 0) != 0;
        position.obstacle = REASONS[(int) visitor.visit(position.obstacle.ordinal())];
        for (int i = 0; i < position.settings.length; i++) {
            position.settings[i] = visitor.visit(position.settings[i]);
        }
        position.basis().visit(visitor);
    }
}
