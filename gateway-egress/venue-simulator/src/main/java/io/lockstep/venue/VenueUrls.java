package io.lockstep.venue;

import java.util.List;
import java.util.stream.Stream;

/** The paper venue's endpoints, to which a client of a real exchange is redirected. */
final class VenueUrls {
    private VenueUrls() {}

    static List<String> of(String host, int port, List<FrontEnd.Server> frontEnds) {
        final String address = host + ":" + port;
        final Stream<String> builtIn = Stream.of(
                "spot:  REST http://" + address + "  requests ws://" + address + "/ws-api/v3  streams ws://" + address
                        + "/stream, /ws",
                "USD-M: REST http://" + address + "  requests ws://" + address + "/ws-fapi/v1  streams ws://" + address
                        + "/public/stream, /market/stream, /private/stream");
        return Stream.concat(builtIn, frontEnds.stream().map(frontEnd -> frontEnd.endpoints(address)))
                .toList();
    }
}
