package io.lockstep.statemachine.engine.portfolio;

/** The times at which a leg needs the rebalancer without any other change. Each is 0 while it is not set. */
final class LegTimers {
    static final long RETRY_NS = 1_000_000_000L;

    private LegTimers() {}

    /** {@link Long#MAX_VALUE} is never. */
    static long nextNs(PortfolioLeg leg) {
        return Math.min(
                Math.min(
                        orNever(leg.target().retryNs()),
                        orNever(leg.target().limit().dueNs())),
                Math.min(orNever(leg.trade().dueNs()), orNever(leg.exits().retryNs())));
    }

    static void wakeIfDue(PortfolioLeg leg, long dueNs) {
        if (orNever(leg.target().retryNs()) <= dueNs) {
            leg.target().setRetryNs(0);
            leg.markChanged();
        }
        if (orNever(leg.target().limit().dueNs()) <= dueNs) {
            leg.target().limit().expire();
            leg.markChanged();
        }
        if (orNever(leg.trade().dueNs()) <= dueNs) {
            leg.trade().clearDue();
            leg.markChanged();
        }
        if (orNever(leg.exits().retryNs()) <= dueNs) {
            leg.exits().setRetryNs(0);
            leg.markChanged();
        }
    }

    private static long orNever(long timeNs) {
        return timeNs == 0 ? Long.MAX_VALUE : timeNs;
    }
}
