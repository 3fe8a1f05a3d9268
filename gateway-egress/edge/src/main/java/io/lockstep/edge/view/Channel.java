package io.lockstep.edge.view;

import io.lockstep.edge.model.Fill;
import io.lockstep.edge.model.JournalEntry;
import io.lockstep.edge.model.OperationalEvent;
import io.lockstep.edge.model.Order;
import io.lockstep.edge.model.Rejection;
import io.lockstep.edge.model.ShardPosition;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The event channels, which deliver every event in order. The edge retains the latest events of each. */
public enum Channel {
    /** An order after each change, with the attempts that changed. */
    ORDERS(Order.class, 20_000),
    FILLS(Fill.class, 20_000),
    /** A shard's position after each fill, fee or funding payment. */
    POSITIONS(ShardPosition.class, 5_000),
    DECISIONS(Rejection.class, 5_000),
    JOURNAL(JournalEntry.class, 10_000),
    EVENTS(OperationalEvent.class, 5_000);

    private final Class<? extends Record> type;
    private final int capacity;

    Channel(Class<? extends Record> type, int capacity) {
        this.type = type;
        this.capacity = capacity;
    }

    /** The record of its events. */
    public Class<? extends Record> type() {
        return type;
    }

    int capacity() {
        return capacity;
    }

    /** Its name in the API. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Null for an unknown name. */
    public static @Nullable Channel find(String text) {
        for (final Channel channel : values()) {
            if (channel.text().equals(text)) {
                return channel;
            }
        }
        return null;
    }
}
