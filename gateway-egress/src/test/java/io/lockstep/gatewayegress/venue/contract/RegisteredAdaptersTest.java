package io.lockstep.gatewayegress.venue.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.MarketOrigin;
import io.lockstep.codecs.venue.Exchange;
import io.lockstep.codecs.venue.VenueMarket;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.gatewayegress.GatewayConfig;
import io.lockstep.gatewayegress.venue.VenueAdapter;
import io.lockstep.gatewayingress.feed.FeedAdapter;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each registered exchange is complete. */
final class RegisteredAdaptersTest {
    static List<Exchange> exchanges() {
        return VenueRegistry.EXCHANGES;
    }

    @ParameterizedTest
    @MethodSource("exchanges")
    void shouldHaveBothHalvesOfItsAdapterAndAContractTest(Exchange exchange) throws ClassNotFoundException {
        final VenueAdapter adapter = exchange.load(VenueAdapter.class);
        final Class<?> test = Class.forName(adapter.getClass().getName().replace("VenueAdapter", "ContractTest"));

        assertThat(adapter.feed()).hasSameClassAs(FeedAdapter.of(exchange));
        assertThat(Stream.concat(Stream.of(test), Stream.of(test.getDeclaredClasses())))
                .anyMatch(VenueContract.class::isAssignableFrom);
    }

    /** Only reads settings; it connects to nothing. */
    @ParameterizedTest
    @MethodSource("exchanges")
    void shouldHaveDefaultHostsForEachMarket(Exchange exchange) {
        for (final VenueMarket market : exchange.markets()) {
            final GatewayConfig config = GatewayConfig.load(
                    null,
                    List.of(
                            "venue-environment=LIVE",
                            "accounts=[{id=0,venue=" + market.venue() + ",api-key=a,key-file=b,passphrase-file=c}]"));
            final URI rest = config.hosts(config.accounts().getFirst()).rest();

            assertThat(FeedAdapter.of(exchange).origin(rest.getHost())).isEqualTo(MarketOrigin.EXCHANGE);
        }
    }
}
