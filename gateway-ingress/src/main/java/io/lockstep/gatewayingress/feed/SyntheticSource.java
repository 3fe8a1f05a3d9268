package io.lockstep.gatewayingress.feed;

import io.lockstep.codecs.venue.VenueRegistry;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** The source {@code synthetic}: a generated market in the wire format of {@link VenueRegistry#DEFAULT}. */
public interface SyntheticSource {
    static SyntheticSource load() {
        return VenueRegistry.DEFAULT.load(SyntheticSource.class);
    }

    /** The symbols that each of its markets lists. */
    Set<String> symbols();

    /** The trading rules of those of the instruments that it lists. */
    List<FeedInstrument> rules(List<InstrumentKey> keys) throws IOException;

    FrameSource frames(long seed, long startNs);
}
