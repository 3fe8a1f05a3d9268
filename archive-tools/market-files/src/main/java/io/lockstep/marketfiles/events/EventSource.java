package io.lockstep.marketfiles.events;

import java.util.List;

/** A source that has its event at hand. */
public interface EventSource extends MarketSource {
    /** The same object for all events, which becomes the next one with {@link #next()}. */
    MarketEvent event();

    /** The fraction of the data that has been read, from 0 to 1; negative if it is unknown. */
    default double progress() {
        return -1;
    }

    /** Warnings about the rows that were skipped or repaired so far. */
    default List<String> remarks() {
        return List.of();
    }

    @Override
    default long timeNs() {
        return event().timeNs();
    }

    @Override
    default void tell(MarketListener listener) {
        event().tell(listener);
    }
}
