package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.order.SyntheticOrder;
import org.jspecify.annotations.Nullable;

/** What holds for a portfolio's leg between two inputs. */
public final class LegInvariants {
    private LegInvariants() {}

    /** The first violated invariant; null if there is none. */
    public static @Nullable String violation(PortfolioLeg leg) {
        if (leg.needsWork || leg.isInPass) {
            return "the rebalancer has left work undone";
        } else if (LegTimers.nextNs(leg) < leg.portfolio().agenda().nextDueNs()) {
            return "a retry or timeout is missing from the agenda";
        } else if (!leg.portfolio().isBusy(leg)
                && (LegTimers.nextNs(leg) != Long.MAX_VALUE
                        || leg.target().isPending()
                        || TargetLimits.waiting(leg) != null)) {
            return "a leg with work is not marked as busy";
        }
        final boolean isIdle = leg.side() != 0 && LegTimers.nextNs(leg) == Long.MAX_VALUE && !hasOrder(leg);
        if (isIdle && leg.target().isClosingOut()) {
            return "a close has neither an order nor a retry";
        }
        // Another owner's fill can make a remainder closable, and the next quote then closes it.
        return isIdle && leg.reliesOnStop() && !leg.hasClosableRemainder()
                ? "a stop has neither an order nor a retry"
                : null;
    }

    private static boolean hasOrder(PortfolioLeg leg) {
        for (SyntheticOrder order = leg.shard().orders().first(); order != null; order = order.nextInShard()) {
            if (order.strategyId() == leg.strategyId()) {
                return true;
            }
        }
        return false;
    }
}
