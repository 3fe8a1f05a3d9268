package io.lockstep.strategyapi;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A hedged position: two instruments of one coin that offset each other. The engine keeps it hedged, also while the strategy is stopped.
 * Chain the settings to the request, as in {@code spot.targetHedged(perpetual, 1).slices(2)}. They last until a leg is used for something else.
 */
public interface Hedge {
    /** {@return the leg that leads; null if there is no hedged position} */
    @Nullable
    Instrument first();

    /** {@return the leg that hedges; null if there is no hedged position} */
    @Nullable
    Instrument second();

    /** {@return the first leg's target} The engine lowers it when a leg is reduced from outside. */
    double target();

    /** {@return the sum of both legs, as a quantity of the first} */
    double imbalance();

    /** {@return whether it holds nothing, and has no order but exits} */
    boolean isFlat();

    /** {@return whether failed hedges have paused it until an operator resumes the strategy} */
    boolean isPaused();

    /** {@return why a leg cannot trade, such as {@code MARGIN}; empty if nothing is waiting for one} */
    String obstacle();

    /**
     * Sets the imbalance that needs no hedge.
     *
     * @param quantity of the first leg; the default is 0
     * @return this
     */
    Hedge tolerance(double quantity);

    /**
     * Sets the number of slices in which a target is reached.
     *
     * @param count from 1 to 1000; the default is 4
     * @return this
     */
    Hedge slices(int count);

    /**
     * Sets the minimum time between the starts of two slices.
     *
     * @param duration the default is 1 s
     * @return this
     */
    Hedge sliceInterval(Duration duration);

    /**
     * Sets how long a slice rests at the best price before it takes the remainder.
     *
     * @param duration the default is 5 s; 0 takes at once
     * @return this
     */
    Hedge makerFor(Duration duration);

    /**
     * Sets the minimum time between two repricings of a resting slice.
     *
     * @param duration positive; the default is 0.5 s
     * @return this
     */
    Hedge reprice(Duration duration);

    /**
     * Sets the maximum slippage of an order that takes.
     *
     * @param fraction up to 0.1; the default is 0.0002
     * @return this
     */
    Hedge slippage(double fraction);

    /**
     * Sets the delay before a failed order is retried.
     *
     * @param duration positive; the default is 0.5 s
     * @return this
     */
    Hedge retry(Duration duration);

    /**
     * Sets the time after which an incomplete hedge is sent at market.
     *
     * @param duration the default is 1 s
     * @return this
     */
    Hedge chase(Duration duration);

    /**
     * Sets the time after which the first leg restores the balance.
     *
     * @param duration the default is 5 s
     * @return this
     */
    Hedge giveUp(Duration duration);

    /**
     * Sets the time without a slice after a failed hedge, and without an addition after a reduction.
     *
     * @param duration the default is 60 s
     * @return this
     */
    Hedge cooldown(Duration duration);

    /**
     * Sets the distance to a liquidation price below which nothing is added.
     *
     * @param fraction up to 1; the default is 0.1
     * @return this
     */
    Hedge pauseAt(double fraction);

    /**
     * Sets the distance to a liquidation price below which both legs are closed.
     *
     * @param fraction up to 1; the default is 0.05
     * @return this
     */
    Hedge leaveAt(double fraction);
}
