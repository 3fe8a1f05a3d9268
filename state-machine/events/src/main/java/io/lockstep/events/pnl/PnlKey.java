package io.lockstep.events.pnl;

import java.time.LocalDate;

/**
 * The bucket that PnL is attributed to.
 *
 * @param day in UTC
 * @param strategy its name, or {@link #MANUAL}
 */
public record PnlKey(LocalDate day, String strategy, String shard, int account, String asset) {
    /** Stands for operators' orders in the released output of {@code pnl} and the API. */
    public static final String MANUAL = "by hand";
}
