package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.RejectReason;

/** The numbers of a hedged position, in the order in which snapshots store them. */
public final class HedgeValues {
    private static final RejectReason[] REASONS = RejectReason.values();
    private static final Phase[] PHASES = Phase.values();
    private static final Phase.Urgency[] URGENCIES = Phase.Urgency.values();

    /** A writer returns the value that it gets, and a reader the stored one. */
    @FunctionalInterface
    public interface Visitor {
        long visit(long value);
    }

    private HedgeValues() {}

    /** A position of behaviour level 10 has no phase, and its hash covers none. */
    public static void visit(HedgedPosition position, Visitor visitor) {
        visitBalance(position, visitor);
        if (position.hasPhase()) {
            visitPhase(position, visitor);
        }
    }

    /** For a reader, which does not know yet whether there is a phase. */
    public static void visitAll(HedgedPosition position, Visitor visitor) {
        visitBalance(position, visitor);
        visitPhase(position, visitor);
    }

    private static void visitPhase(HedgedPosition position, Visitor visitor) {
        position.phase = PHASES[(int) visitor.visit(position.phase.ordinal())];
        position.urgency = URGENCIES[(int) visitor.visit(position.urgency.ordinal())];
        position.side = (int) visitor.visit(position.side);
        position.assignedNs = visitor.visit(position.assignedNs);
        visitPhase(position.first(), visitor);
        visitPhase(position.second(), visitor);
        position.isAdopting = visitor.visit(position.isAdopting ? 1 : 0) != 0;
    }

    private static void visitPhase(HedgeLeg leg, Visitor visitor) {
        leg.closesAlone = visitor.visit(leg.closesAlone ? 1 : 0) != 0;
        leg.rejection = REASONS[(int) visitor.visit(leg.rejection.ordinal())];
        leg.sentPrices.visit(visitor);
        for (int i = 0; i < leg.ownPeaks.length; i++) {
            leg.jointPeaks[i].visit(visitor);
            leg.ownPeaks[i].visit(visitor);
            leg.pendingDayStarts[i].visit(visitor);
        }
        for (int i = 0; i < leg.nextExits.length; i++) {
            leg.nextExits[i] = visitor.visit(leg.nextExits[i]);
        }
    }

    private static void visitBalance(HedgedPosition position, Visitor visitor) {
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
        position.mustReduce = visitor.visit(position.mustReduce ? 1 : 0) != 0;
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
