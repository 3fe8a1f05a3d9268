package io.lockstep.statemachine.engine.hedge;

import io.lockstep.statemachine.engine.Money;

/** How a hedged position is executed. Snapshots store the values by ordinal. */
public enum HedgeSetting {
    /** The imbalance that needs no hedge, in lots of the first leg. */
    TOLERANCE_LOTS(0, 0, Long.MAX_VALUE / 4),
    SLICES(4, 1, 1_000),
    SLICE_INTERVAL_NS(1_000_000_000L, 0, Long.MAX_VALUE / 4),
    MAKER_FOR_NS(5_000_000_000L, 0, Long.MAX_VALUE / 4),
    REPRICE_NS(500_000_000L, 1, Long.MAX_VALUE / 4),
    SLIPPAGE_PPM(200, 0, 100_000),
    RETRY_NS(500_000_000L, 1, Long.MAX_VALUE / 4),
    CHASE_NS(1_000_000_000L, 0, Long.MAX_VALUE / 4),
    GIVE_UP_NS(5_000_000_000L, 0, Long.MAX_VALUE / 4),
    COOLDOWN_NS(60_000_000_000L, 0, Long.MAX_VALUE / 4),
    PAUSE_AT_PPM(100_000, 0, Money.PPM),
    LEAVE_AT_PPM(50_000, 0, Money.PPM);

    private final long standard;
    private final long min;
    private final long max;

    HedgeSetting(long standard, long min, long max) {
        this.standard = standard;
        this.min = min;
        this.max = max;
    }

    public long standard() {
        return standard;
    }

    public boolean permits(long value) {
        return value >= min && value <= max;
    }

    /** The range of its values, for an error message. */
    public String range() {
        return max == Long.MAX_VALUE / 4 ? "at least " + min + " and below 2^61" : "from " + min + " to " + max;
    }

    /** The name of the included pairs' parameter, such as {@code giveUpNs}. */
    public String parameterName() {
        final StringBuilder text = new StringBuilder();
        for (int i = 0; i < name().length(); i++) {
            final char letter = name().charAt(i);
            if (letter != '_') {
                text.append(i > 0 && name().charAt(i - 1) == '_' ? letter : Character.toLowerCase(letter));
            }
        }
        return text.toString();
    }
}
