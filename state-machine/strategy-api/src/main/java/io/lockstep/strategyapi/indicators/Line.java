package io.lockstep.strategyapi.indicators;

import java.util.function.DoubleSupplier;

/** A value that changes with each bar: an indicator, or one of its further outputs. It can be the input of another indicator. */
public interface Line extends DoubleSupplier {
    /** {@return the value at the latest closed bar; NaN until it is ready} */
    double get();

    /** {@return the value one bar earlier; NaN until it is ready} */
    double previous();

    /** {@return whether enough bars have closed for a value} */
    default boolean isReady() {
        return !Double.isNaN(get());
    }

    /**
     * {@return whether this line is above another, and was not one bar earlier}
     *
     * @param other a line of the same time frame
     */
    default boolean crossedAbove(Line other) {
        return previous() <= other.previous() && get() > other.get();
    }

    /**
     * {@return whether this line is below another, and was not one bar earlier}
     *
     * @param other a line of the same time frame
     */
    default boolean crossedBelow(Line other) {
        return other.crossedAbove(this);
    }

    /**
     * {@return whether this line is above a level, and was not one bar earlier}
     *
     * @param level such as 30 for an RSI
     */
    default boolean crossedAbove(double level) {
        return previous() <= level && get() > level;
    }

    /**
     * {@return whether this line is below a level, and was not one bar earlier}
     *
     * @param level such as 70 for an RSI
     */
    default boolean crossedBelow(double level) {
        return previous() >= level && get() < level;
    }

    @Override
    default double getAsDouble() {
        return get();
    }
}
