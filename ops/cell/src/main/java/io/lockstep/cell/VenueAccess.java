package io.lockstep.cell;

import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueRegistry;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;

/** The protocol and the credentials with which a local cell connects to its paper venue. */
public interface VenueAccess {
    /** The venue's side of the key. */
    String venueSetting(int accounts);

    /** The gateway's side of it, for spot accounts with even ids and perpetuals accounts with odd ids. */
    String gatewaySetting(int accounts);

    /** What a feed is to call the venue. */
    String feedSource(URI venue);

    /** The one in this directory; made where there is none. */
    static VenueAccess in(Path directory, Exchange exchange) throws IOException {
        return exchange.equals(VenueRegistry.DEFAULT)
                ? VenueKeyPair.in(directory)
                : SharedSecret.in(directory, exchange);
    }
}
