package io.lockstep.gatewayegress.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.gatewayegress.venue.MarginChange;
import io.lockstep.gatewayegress.venue.VenueMargin;
import io.lockstep.gatewayegress.venue.protocol.VenueWire;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A gateway reads the margin terms of its USD-M shards from the venue and reports them to the engine. */
final class MarginReporterTest extends AccountFixture {
    private static final String BRACKETS = " 0:6500:0 1000000000000:10000:3500000000";

    @Test
    void shouldReportEachShardUnderEachLeaseAndRepeatIt() {
        lease(7);
        run(2);
        assertThat(margins).containsExactly("3 7 CROSS 20" + BRACKETS, "4 7 CROSS 20" + BRACKETS);

        run(12);
        assertThat(margins).hasSize(4);
        assertThat(Collections.frequency(gets, "symbolConfig")).isEqualTo(2);

        symbolConfig = "\"marginType\":\"ISOLATED\",\"leverage\":5";
        margins.clear();
        lease(8);
        run(2);
        assertThat(margins).containsExactly("3 8 ISOLATED 5" + BRACKETS, "4 8 ISOLATED 5" + BRACKETS);
        assertThat(session.anomalies().byKind().getOrDefault("unknown_field", 0L))
                .isZero();
    }

    @Test
    void shouldFollowAChangeAtOnceIfTheVenueAnnouncesItAndOtherwiseWithinAMinute() {
        lease(7);
        run(2);
        margins.clear();
        symbolConfig = "\"marginType\":\"CROSSED\",\"leverage\":125";

        session.onText(
                nowNs,
                VenueWire.Channel.USER,
                "{\"e\":\"ACCOUNT_CONFIG_UPDATE\",\"E\":1,\"T\":1,\"ac\":{\"s\":\"ETHUSDT\",\"l\":125}}");
        run(1);
        assertThat(margins).containsExactly("4 7 CROSS 125" + BRACKETS);

        run(60);
        assertThat(margins).contains("3 7 CROSS 125" + BRACKETS);
    }

    @Test
    void shouldTradeAndRetryWhileTheTermsCannotBeRead() {
        unlisted = "BTCUSDT";
        symbolConfig = "\"marginType\":\"PORTFOLIO\",\"leverage\":20";
        lease(7);
        run(3);
        assertThat(gateway.isTrading()).isTrue();
        assertThat(margins).isEmpty();

        symbolConfig = "\"marginType\":\"CROSSED\",\"leverage\":20";
        run(8);
        assertThat(margins).containsExactly("4 7 CROSS 20" + BRACKETS);
    }

    @Test
    void shouldReportNoTermsWhileTheLeverageIsZero() {
        symbolConfig =
                "\"isAutoAddMargin\":false,\"leverage\":0,\"marginType\":\"CROSSED\",\"maxNotionalValue\":\"2000000\"";
        lease(7);
        run(15);
        assertThat(gateway.isTrading()).isTrue();
        assertThat(margins).isEmpty();

        symbolConfig = "\"marginType\":\"CROSSED\",\"leverage\":1";
        run(60);
        assertThat(margins).contains("3 7 CROSS 1" + BRACKETS);
    }

    @Test
    void shouldNotTakeALeverageOfZeroForARequestedLeverageOfOne() throws IOException {
        final VenueMargin current = new VenueMargin(false, VenueMargin.leverage("0"), false, List.of());

        assertThat(new MarginChange(current, false, 1).isDone()).isFalse();
        assertThat(VenueMargin.leverage("0.5")).isEqualTo(1);
    }
}
