package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.TriggerList;
import org.jspecify.annotations.Nullable;

/** The status of a leg's {@link TargetLimit} and its order. */
final class TargetLimits {
    private TargetLimits() {}

    /** Whether the leg's next order is a limit order. A reversal closes at market, because its exits belong to the next position. */
    static boolean applies(PortfolioLeg leg) {
        return leg.target().limit().isSet() && !leg.target().isClosingOut() && !isReversing(leg);
    }

    static boolean isReversing(PortfolioLeg leg) {
        return Long.signum(leg.target().value()) * leg.side() < 0;
    }

    /** The target's order, if it waits in the engine. Like a resting order, it occupies a position slot and its cash. */
    static @Nullable SyntheticOrder waiting(PortfolioLeg leg) {
        final long orderId = leg.target().limit().orderId();
        final SyntheticOrder order =
                orderId == SyntheticOrder.NONE ? null : leg.portfolio().orders().findOpen(orderId);
        return order != null && order.isHeld() ? order : null;
    }

    /** Whether the target's order waits in the engine, or is about to be sent again. */
    static boolean isUnderWay(PortfolioLeg leg) {
        return waiting(leg) != null
                || (applies(leg) && leg.target().retryNs() != 0 && leg.target().failures() == 0);
    }

    /** Whether the market has reached the price of an order that waits in the engine. */
    static boolean isDue(PortfolioLeg leg) {
        final SyntheticOrder order = waiting(leg);
        return order != null && TriggerList.isMarketable(order);
    }
}
