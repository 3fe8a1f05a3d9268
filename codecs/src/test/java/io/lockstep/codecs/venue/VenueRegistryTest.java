package io.lockstep.codecs.venue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.log.Venue;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VenueRegistryTest {
    /** No exchange implements it. */
    interface Unimplemented {}

    @Test
    void shouldHaveEachConstantOfTheSchemaOnce() {
        assertThat(VenueRegistry.EXCHANGES.stream().flatMap(exchange -> exchange.venues().stream()))
                .containsExactlyInAnyOrderElementsOf(
                        EnumSet.complementOf(EnumSet.of(Venue.NULL_VAL, Venue.SBE_UNKNOWN)));
    }

    @ParameterizedTest
    @CsvSource({
        "BINANCE_SPOT, binance, X.spot, true,  false, false",
        "BINANCE_USDM, binance, X.usdm, false, false, false",
        "OKX_SPOT,     okx,     X.okx,  true,  false, true",
        "OKX_SWAP,     okx,     X.okx,  false, true,  false",
        "OKX_FUTURES,  okx,     X.okx,  false, true,  false"
    })
    void shouldKeepTheReleasedNamesAndProperties(
            io.lockstep.codecs.outbox.Venue venue,
            String exchange,
            String name,
            boolean isSpot,
            boolean countsContracts,
            boolean hasQuoteChoice) {
        assertThat(VenueRegistry.exchange(venue)).isEqualTo(VenueRegistry.find(exchange));
        assertThat(VenueRegistry.instrumentName(venue, "X")).isEqualTo(name);
        assertThat(VenueRegistry.isSpot(venue)).isEqualTo(isSpot);
        assertThat(VenueRegistry.market(venue).countsContracts()).isEqualTo(countsContracts);
        assertThat(VenueRegistry.market(venue).hasQuoteChoice()).isEqualTo(hasQuoteChoice);
    }

    @Test
    void shouldNotTreatAnUnknownVenueAsAKnownOne() {
        assertThat(VenueRegistry.instrumentName(Venue.SBE_UNKNOWN, "X")).isEqualTo("X.unknown");
        assertThat(VenueRegistry.find("")).isNull();
        assertThatThrownBy(() -> VenueRegistry.exchange(Venue.NULL_VAL))
                .hasMessageContainingAll("BINANCE_SPOT", "but is NULL_VAL");
    }

    @Test
    void shouldNameTheMissingClassOfAnAdapter() {
        assertThat(VenueRegistry.DEFAULT.find(Unimplemented.class)).isEmpty();
        assertThatThrownBy(() -> VenueRegistry.DEFAULT.load(Unimplemented.class))
                .hasMessageContaining("io.lockstep.codecs.venue.binance.BinanceUnimplemented is missing");
    }
}
