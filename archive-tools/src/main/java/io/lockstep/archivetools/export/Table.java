package io.lockstep.archivetools.export;

import io.lockstep.events.EventKind;
import java.math.BigDecimal;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The tables that can be exported, with their columns. Amounts are exact decimals; a missing value is null or empty. */
public enum Table {
    ORDERS(
            EventKind.ORDER_UPDATED,
            Order.class,
            "orders in their final state; an order that a late fill changed appears again, and its last"
                    + " row is valid"),
    FILLS(EventKind.FILL, Fill.class, "fills, including liquidations and settlements by the venue"),
    LEDGER(EventKind.POSTING, Posting.class, "ledger postings; those of one log position sum to zero for each asset"),
    POSITIONS(EventKind.POSITION_UPDATED, Holding.class, "positions of shards, after each change"),
    MARKET(EventKind.QUOTE, Quote.class, "best quotes, after each change of a book"),
    DECISIONS(
            EventKind.DECISION,
            Decision.class,
            "orders proposed by strategies and operators, with the engine's decision");

    private final EventKind kind;
    private final Class<? extends Record> row;
    private final String meaning;

    Table(EventKind kind, Class<? extends Record> row, String meaning) {
        this.kind = kind;
        this.row = row;
        this.meaning = meaning;
    }

    EventKind kind() {
        return kind;
    }

    Class<? extends Record> row() {
        return row;
    }

    public String meaning() {
        return meaning;
    }

    /** The time selects the day's file. */
    interface Row {
        Instant time();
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
            String origin,
            @Nullable Instant venueTime)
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
