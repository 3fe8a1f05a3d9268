package io.lockstep.archivetools.export;

import java.math.BigDecimal;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What can be exported: each has a row for each event, with these columns. Amounts are decimal numbers, exact; null and empty text is
 * what there is none of.
 */
public enum Table {
    ORDERS(
            Order.class,
            "orders in their final state; an order that a late fill changed appears again, and its last"
                    + " row counts"),
    FILLS(Fill.class, "trades of our orders, and trades that the venue made for us"),
    LEDGER(Posting.class, "postings: those of one position of the log sum to zero for each asset"),
    POSITIONS(Holding.class, "positions of shards, after each change"),
    MARKET(Quote.class, "best quotes, after each change of a book"),
    DECISIONS(Decision.class, "orders proposed by strategies and operators, with the engine's decision");

    private final Class<? extends Record> row;
    private final String meaning;

    Table(Class<? extends Record> row, String meaning) {
        this.row = row;
        this.meaning = meaning;
    }

    Class<? extends Record> row() {
        return row;
    }

    public String meaning() {
        return meaning;
    }

    /** Each row tells where in the log it is from. */
    interface Row {
        Instant time();
    }

    /** An amount as it is shown; "" is none. */
    static @Nullable BigDecimal number(String text) {
        return text.isEmpty() ? null : new BigDecimal(text);
    }

    record Order(
            Instant time,
            long position,
            long order,
            String shard,
            String owner,
            String side,
            @Nullable BigDecimal quantity,
            @Nullable BigDecimal price,
            String type,
            String timeInForce,
            String state,
            @Nullable BigDecimal filled,
            int attempts,
            String reason)
            implements Row {}

    record Fill(
            Instant time,
            long position,
            long order,
            int attempt,
            String shard,
            String side,
            @Nullable BigDecimal quantity,
            @Nullable BigDecimal price,
            String liquidity,
            @Nullable BigDecimal fee,
            String feeAsset,
            long trade,
            String origin)
            implements Row {}

    record Posting(
            Instant time,
            long position,
            String reason,
            long reference,
            String account,
            String owner,
            String asset,
            @Nullable BigDecimal amount)
            implements Row {}

    record Holding(
            Instant time,
            long position,
            String shard,
            @Nullable BigDecimal quantity,
            @Nullable BigDecimal cost,
            @Nullable BigDecimal realised,
            @Nullable BigDecimal fees,
            @Nullable BigDecimal funding,
            String asset)
            implements Row {}

    record Quote(
            Instant time,
            long position,
            String instrument,
            @Nullable BigDecimal bid,
            @Nullable BigDecimal bidQuantity,
            @Nullable BigDecimal ask,
            @Nullable BigDecimal askQuantity)
            implements Row {}

    record Decision(
            Instant time,
            long position,
            String owner,
            String wish,
            long order,
            String shard,
            String side,
            @Nullable BigDecimal quantity,
            @Nullable BigDecimal price,
            String answer)
            implements Row {}
}
