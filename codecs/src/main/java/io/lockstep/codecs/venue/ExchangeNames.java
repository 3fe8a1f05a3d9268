package io.lockstep.codecs.venue;

import java.util.Iterator;

/** The registered names, as completion candidates of a command-line option. */
public final class ExchangeNames implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
        return VenueRegistry.names().iterator();
    }
}
