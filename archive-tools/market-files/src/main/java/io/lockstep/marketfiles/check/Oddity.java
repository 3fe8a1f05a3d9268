package io.lockstep.marketfiles.check;

/** What can be odd about market data. */
public enum Oddity {
    GAP("gap", "gaps"),
    NO_PRICE("price of 0 or less", "prices of 0 or less"),
    NO_QUANTITY("trade with a quantity of 0", "trades with a quantity of 0"),
    CROSSED("crossed or locked quote", "crossed or locked quotes"),
    IMPOSSIBLE_CANDLE(
            "candle whose open or close is outside its high-low range",
            "candles whose open or close is outside their high-low range"),
    OVERLAP("candle that overlaps the previous one", "candles that overlap the previous one"),
    JUMP("price jump", "price jumps"),
    /** They are due when an interval has ended that began at midnight UTC. */
    ODD_HOUR("funding payment at an unusual hour (check --zone)", "funding payments at unusual hours (check --zone)"),
    /** Reported by the reader. */
    LEFT_OUT("skipped or repaired row", "skipped or repaired rows");

    private final String one;
    private final String many;

    Oddity(String one, String many) {
        this.one = one;
        this.many = many;
    }

    String text(long count) {
        return count == 1 ? one : many;
    }
}
