package io.lockstep.simulation.month;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.venue.VenueRegistry;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MonthsTest {
    @ParameterizedTest
    @CsvSource({"binance, 1", "okx, 2", "bybit, 4"})
    void shouldResumeAfterEachEventAndEndEqualToTheVenue(String exchange, long seed) throws IOException {
        final Months months = new Months();
        months.run(VenueRegistry.named(exchange), seed, null);
        assertThat(months.failures()).isEmpty();
        assertThat(months.json()).contains("\"worlds\":1");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"binance", "okx", "bybit"})
    void shouldPassTwentyMonths(String exchange) throws IOException {
        final Months months = new Months();
        for (long seed = 1; seed <= 20; seed++) {
            months.run(VenueRegistry.named(exchange), seed, null);
        }
        assertThat(months.failures()).isEmpty();
    }
}
