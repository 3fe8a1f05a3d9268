package io.lockstep.events.alerts;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kind of event or condition that a notification reports. */
public enum Topic {
    HALT,
    LOSS_LIMIT,
    LEDGER_DIFFERENCE,
    ORDER_IN_DOUBT,
    STRATEGY_FAULT,
    STALE_FEED,
    VENUE_DOWN,
    LEADER_CHANGE,
    LOW_DISK,
    APPROVAL_PENDING,
    FILL,
    DAILY_SUMMARY,
    CLUSTER_LOST,
    ANOMALY,
    UNPROTECTED_POSITION,
    BOT_DOWN,
    CONNECTOR_DOWN,
    BACKSTOP,
    SIGNAL_REJECTED,
    DELISTING,
    ACCOUNT,
    MARGIN,
    CAPACITY,
    UNHEDGED_POSITION,
    HEDGE_BLOCKED,
    REDUNDANCY,
    CLOCK,
    /** Test messages, and problems of the notifier itself. */
    NOTIFIER;

    /** Its name in settings and JSON. */
    @JsonValue
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** @throws IllegalArgumentException with a rule that continues the name of the field or setting */
    public static Topic parse(String text) {
        return Stream.of(values())
                .filter(topic -> topic.text().equalsIgnoreCase(text.strip()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("may list "
                        + Stream.of(values()).map(Topic::text).collect(Collectors.joining(", "))
                        + ", but lists \"" + text + "\""));
    }

    /** These conditions occur briefly in every failover, so they must last for {@link Thresholds#delay} to fire or resolve. */
    boolean isDebounced() {
        return this == ORDER_IN_DOUBT || this == STALE_FEED || this == VENUE_DOWN || this == HEDGE_BLOCKED;
    }
}
