package io.lockstep.strategyapi;

/**
 * Records why a strategy trades or does not trade. Backtests, {@code archive why} and {@code archive why-not} show the records. A
 * live cell discards them, because a replay of its log produces them again.
 */
public interface Explainer {
    /**
     * Records a value that a decision is based on.
     *
     * @param name a label such as {@code "momentum"}
     * @param value its current value
     */
    void because(String name, double value);

    /**
     * Compares a value with a threshold, and records both.
     *
     * @param name a label such as {@code "z-score"}
     * @param value its current value
     * @param threshold what it must exceed
     * @return {@code value > threshold}
     */
    boolean above(String name, double value, double threshold);

    /**
     * Compares a value with a threshold, and records both.
     *
     * @param name a label such as {@code "RSI"}
     * @param value its current value
     * @param threshold what it must be less than
     * @return {@code value < threshold}
     */
    boolean below(String name, double value, double threshold);

    /**
     * Records a line of text.
     *
     * @param message the text; building it with {@code +} allocates memory in a live cell too
     */
    void log(String message);
}
