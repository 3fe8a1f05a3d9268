package io.lockstep.strategyapi;

import java.time.Instant;

/**
 * An instrument's open trade, or else its last one. Its orders are numbered from 0, the first entry. The orders of one target count as
 * one. Beyond 100 orders, the oldest ones after the first are combined by side.
 */
public interface Trade {
    /** {@return the number of orders that have opened or increased the position} */
    int entries();

    /** {@return the number of orders that have reduced or closed the position} */
    int exits();

    /** {@return the profit of its exits so far, after all its fees and funding} */
    double realisedPnl();

    /** {@return the funding that it has received; negative if it has paid} */
    double funding();

    /** {@return the number of orders with a fill; 0 before the first trade} */
    int orders();

    /**
     * {@return what an order has added to the position; negative for a sale}
     *
     * @param order from 0 to {@link #orders} less 1
     */
    double quantity(int order);

    /**
     * {@return an order's average price}
     *
     * @param order from 0 to {@link #orders} less 1
     */
    double price(int order);

    /**
     * {@return the time of an order's latest fill}
     *
     * @param order from 0 to {@link #orders} less 1
     */
    Instant time(int order);
}
