package io.lockstep.process;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the venues report as open on a gateway's accounts. A request to {@link #ROUTE} also starts a new query. */
public record VenueExposure(List<Account> accounts) {
    public static final String ROUTE = "/exposure";
    public static final int NO_SHARD = -1;

    /** @param ageMillis since the last successful query began, or without one since 1970 */
    public record Account(int id, boolean leased, long ageMillis, List<Item> items) {}

    /**
     * All derivative positions are listed, but only those orders that no shard covers.
     *
     * @param lostShard only for the cell's own orders
     */
    public record Item(
            Kind kind, int shardId, String text, @Nullable LostShard lostShard) {
        public Item(Kind kind, int shardId, String text) {
            this(kind, shardId, text, null);
        }
    }

    /** The shard that a client order id names, and the order's symbol. */
    public record LostShard(int id, String symbol) {}

    public enum Kind {
        POSITION,
        OWN_ORDER,
        FOREIGN_ORDER
    }
}
