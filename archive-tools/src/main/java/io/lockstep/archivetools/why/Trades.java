package io.lockstep.archivetools.why;

import io.lockstep.archivetools.history.DecodingWatcher;
import io.lockstep.archivetools.history.History;
import io.lockstep.events.EventKind;
import io.lockstep.events.Fill;
import io.lockstep.events.stream.EventListener;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds fills by the venue's trade id. */
final class Trades {
    private Trades() {}

    /** Venues number the trades of each instrument separately, so there can be several. */
    static List<Fill> find(History history, long tradeId) throws IOException {
        final List<Fill> found = new ArrayList<>();
        final EventListener listener = EventListener.of(Set.of(EventKind.FILL), event -> {
            if (event instanceof Fill fill && fill.tradeId() == tradeId) {
                found.add(fill);
            }
        });
        history.before(0, new DecodingWatcher(listener)).moveTo(history.end());
        return found;
    }
}
