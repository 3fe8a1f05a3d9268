package io.lockstep.gatewayegress.venue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VenueBalanceTest {
    @ParameterizedTest
    @CsvSource({
        "0.00000000, 0",
        "-12.5, -1250000000",
        "0.000000014999, 1",
        "92233720368.54775807, 9223372036854775807",
        "120000000000.0, 9223372036854775807", // of BTTC, some 50,000 dollars
        "1000000000000000000000000000000, 9223372036854775807",
    })
    void shouldCountAsFarAsItCan(String amount, long units) throws IOException {
        assertThat(VenueBalance.units(amount)).isEqualTo(units);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1e5", "NaN", "1,5", ".5", "-120000000000"})
    void shouldRefuseWhatIsNoWallet(String amount) {
        assertThatThrownBy(() -> VenueBalance.units(amount)).isInstanceOf(IOException.class);
    }

    @Test
    void shouldKeepAWalletBeyond64BitsExact() throws IOException {
        final VenueBalance balance = new VenueBalance("BTTC", VenueBalance.exactUnits("120000000000.00000001"), 0, 0);

        assertThat(balance.exactWalletUnits()).hasToString("12000000000000000001");
        assertThat(balance.walletUnits()).isEqualTo(VenueBalance.MOST_UNITS);
    }
}
