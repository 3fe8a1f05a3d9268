package io.lockstep.process;

import java.util.List;

/** What the venues report as open on a gateway's accounts. A request to {@link #ROUTE} also starts a new query. */
public record VenueExposure(List<Account> accounts) {
    public static final String ROUTE = "/exposure";
    public static final int NO_SHARD = -1;

    /** @param ageMillis since the last successful query began, or without one since 1970 */
    public record Account(int id, boolean leased, long ageMillis, List<Item> items) {}

    /** All derivative positions are listed, but only those orders that no shard covers. */
    public record Item(Kind kind, int shardId, String text) {}

    public enum Kind {
        POSITION,
        OWN_ORDER,
        FOREIGN_ORDER
    }
}
