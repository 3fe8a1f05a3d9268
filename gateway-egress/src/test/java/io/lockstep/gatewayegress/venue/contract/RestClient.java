package io.lockstep.gatewayegress.venue.contract;

import io.lockstep.codecs.outbox.Venue;
import io.lockstep.gatewayegress.venue.AccountInspector;
import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.process.ProcessClock;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.Map;

/** The account check's REST access to a test venue. */
record RestClient(TestLoop loop, URI host, Venue venue) implements AccountInspector.Client {
    @Override
    public boolean isTestnet() {
        return false;
    }

    @Override
    public VenueKey key() {
        return SessionRig.key(TestVenue.SECRET);
    }

    @Override
    public URI host(String name) {
        return host;
    }

    @Override
    public long venueTimeMs() {
        return ProcessClock.epochMs();
    }

    @Override
    public String get(URI server, String pathAndQuery, Map<String, String> headers) throws IOException {
        final HttpResponse<String> response = loop.get(server.resolve(pathAndQuery), headers);
        if (response.statusCode() != 200) {
            throw new IOException("HTTP " + response.statusCode() + " " + response.body());
        }
        return response.body();
    }
}
