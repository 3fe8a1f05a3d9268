package io.lockstep.history.pairs;

/**
 * A pair's current market. An unknown value is NaN.
 *
 * @param openPrice 24 hours ago
 * @param quoteVolume of the last 24 hours
 */
public record Ticker(
        String base,
        String quote,
        double price,
        double bid,
        double ask,
        double tickSize,
        double openPrice,
        double quoteVolume) {
    public String name() {
        return base + "/" + quote;
    }
}
