package io.lockstep.gatewayegress.venue.okx;

import static io.lockstep.gatewayegress.venue.okx.ScriptedVenue.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.gatewayegress.venue.protocol.VenueKey;
import io.lockstep.gatewayegress.venue.protocol.VenueWire.Channel;
import io.lockstep.gatewayegress.venue.protocol.WireJournal;
import java.util.Collections;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A venue that rejects the gateway's address: the status shows why, and the gateway does not keep asking. */
final class BlockedAddressTest {
    private final ScriptedVenue venue = new ScriptedVenue(VenueKey.unsigned("paper"), WireJournal.NONE);

    @ParameterizedTest
    @CsvSource({"403, firewall, 2", "451, region, 2", "503, HTTP 503, 20"})
    void shouldBackOffFromRejectedRequestsForTheTime(int status, String explanation, int maxRequests) {
        venue.timeStatus = status;
        venue.pass(100 * SECOND);
        assertThat(venue.session.figures(venue.nowNs).condition()).contains("HTTP " + status, explanation);
        assertThat(venue.timesAsked).isBetween(2, maxRequests);

        venue.timeStatus = 200;
        venue.pass(61 * SECOND);
        assertThat(venue.story).contains("open /ws/v5/private");
    }

    @ParameterizedTest
    @CsvSource({"403, firewall, 1", "451, region, 1", "0, Connection refused, 2"})
    void shouldShowWhyTheWebSocketWasRejected(int status, String explanation, int opensWithinFiveSeconds) {
        venue.pass(SECOND);
        venue.session.onFailed(venue.nowNs, Channel.ORDERS, status, "Connection refused");
        venue.session.onClosed(venue.nowNs, Channel.ORDERS);
        assertThat(venue.session.figures(venue.nowNs).condition()).contains(explanation);
        venue.pass(5 * SECOND);
        assertThat(Collections.frequency(venue.story, "open /ws/v5/private")).isEqualTo(opensWithinFiveSeconds);
    }
}
