package io.lockstep.cell.deploy.trading;

import io.lockstep.codecs.log.Venue;
import io.lockstep.codecs.venue.VenueRegistry;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Gives each market its account. An id stays with its market. A new one is even for spot, and odd for perpetuals. */
final class AccountIds {
    private final Map<Venue, Integer> ids = new EnumMap<>(Venue.class);
    private final Set<Integer> used = new HashSet<>();

    /** The first id of a market counts. */
    void keep(int id, Venue venue) {
        if (used.add(id)) {
            ids.putIfAbsent(venue, id);
        }
    }

    int of(Venue venue) {
        return ids.computeIfAbsent(venue, _ -> {
            int id = VenueRegistry.isSpot(venue) ? 0 : 1;
            while (!used.add(id)) {
                id += 2;
            }
            return id;
        });
    }
}
