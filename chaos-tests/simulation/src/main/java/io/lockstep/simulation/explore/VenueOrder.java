package io.lockstep.simulation.explore;

/** An attempt, as the venue receives it. */
final class VenueOrder {
    /** The order id of a trade outside Lockstep. */
    static final long OUTSIDE = 0;

    enum Type {
        MARKET,
        LIMIT,
        BACKSTOP
    }

    final long id;
    final int attempt;
    final Type type;
    /** 1 to buy, -1 to sell. */
    final int sign;

    final long priceTicks;
    final boolean isReduceOnly;
    long openLots;
    /** An outside trade followed this order, and the venue has answered no request since. */
    boolean isOvertaken;

    VenueOrder(long id, int attempt, Type type, long signedLots, long priceTicks, boolean isReduceOnly) {
        this.id = id;
        this.attempt = attempt;
        this.type = type;
        this.priceTicks = priceTicks;
        this.isReduceOnly = isReduceOnly;
        sign = Long.signum(signedLots);
        openLots = Math.abs(signedLots);
    }
}
