package io.lockstep.history.cache;

import io.lockstep.marketfiles.events.MarketEvent;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The kinds of data that the cache holds. */
public enum DataKind {
    CANDLES(MarketEvent.Kind.CANDLE),
    TRADES(MarketEvent.Kind.TRADE),
    FUNDING(MarketEvent.Kind.FUNDING),
    /** Candles of the mark price, without volume. */
    MARKS(MarketEvent.Kind.CANDLE);

    private final MarketEvent.Kind eventKind;

    DataKind(MarketEvent.Kind eventKind) {
        this.eventKind = eventKind;
    }

    /** Returns null for events that the cache does not hold. */
    static @Nullable DataKind of(MarketEvent event) {
        for (final DataKind kind : values()) {
            if (kind.eventKind == event.kind()) {
                return kind;
            }
        }
        return null;
    }

    public boolean hasInterval() {
        return eventKind == MarketEvent.Kind.CANDLE;
    }

    public boolean isOfPerpetuals() {
        return this == FUNDING || this == MARKS;
    }

    MarketEvent.Kind eventKind() {
        return eventKind;
    }

    public static DataKind parse(String text) {
        for (final DataKind kind : values()) {
            if (kind.name().equalsIgnoreCase(text.strip())) {
                return kind;
            }
        }
        throw new IllegalArgumentException(
                "'" + text + "' is not a kind of history: use candles, trades, funding or marks");
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
