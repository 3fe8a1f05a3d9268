package io.lockstep.codecs.venue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.log.Venue;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class InstrumentNameTest {
    private static final List<InstrumentName> CELL = List.of(
            InstrumentName.of(Venue.BINANCE_SPOT, "BTCUSDT"),
            InstrumentName.of(Venue.BINANCE_USDM, "BTCUSDT"),
            InstrumentName.of(Venue.BINANCE_USDM, "BTCUSDT_240628"),
            InstrumentName.of(Venue.BINANCE_USDM, "1000SHIBUSDT"),
            InstrumentName.of(Venue.OKX_SPOT, "BTC-USDT"),
            InstrumentName.of(Venue.OKX_SWAP, "BTC-USDT-SWAP"),
            InstrumentName.of(Venue.OKX_SWAP, "ETH-USDT-SWAP"),
            InstrumentName.of(Venue.OKX_FUTURES, "BTC-USDT-240628"),
            InstrumentName.of(Venue.BYBIT_SPOT, "BTCUSDT"),
            InstrumentName.of(Venue.BYBIT_LINEAR, "BTCUSDT"));

    private static InstrumentName resolve(String text, List<InstrumentName> known) {
        return InstrumentName.parse(text).resolve(known, name -> name);
    }

    @ParameterizedTest
    @CsvSource({
        "okx:BTC/USDT:USDT, okx:BTCUSDT.perp",
        "OKX:btcusdt.usdm, okx:BTCUSDT.perp",
        "BTC-USDT-SWAP, okx:BTCUSDT.perp",
        "BTC-USDT.okx, okx:BTCUSDT.spot",
        "BTCUSDT.usdm, binance:BTCUSDT.perp",
        "BTCUSDT.spot, binance:BTCUSDT.spot",
        "BTCUSDT.linear, bybit:BTCUSDT.perp",
        "BTCUSDT.bybit, bybit:BTCUSDT.spot",
        "bybit:BTCUSDT:USDT, bybit:BTCUSDT.perp",
        "ETHUSDT, okx:ETHUSDT.perp",
        "ETHUSDT.usdm, okx:ETHUSDT.perp",
        "ETHUSDT:USDT, okx:ETHUSDT.perp",
        "okx:BTC/USDT:USDT-240628, okx:BTCUSDT_240628"
    })
    void shouldResolve(String typed, String expected) {
        assertThat(resolve(typed, CELL).qualified()).isEqualTo(expected);
    }

    @Test
    void shouldListTheChoices() {
        assertThatThrownBy(() -> resolve("BTC/USDT:USDT", CELL))
                .hasMessage("BTC/USDT:USDT is ambiguous: use one of binance:BTCUSDT.perp, okx:BTCUSDT.perp,"
                        + " bybit:BTCUSDT.perp");
        assertThatThrownBy(() -> resolve("SHIBUSDT", CELL)).hasMessageContainingAll("unknown", "1000SHIBUSDT");
        assertThatThrownBy(() -> resolve("bybit:ETHUSDT", CELL)).hasMessageContaining("unknown symbol bybit:ETHUSDT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "okx:", "BTC USDT", "BTCUSDT.", "../x", "bybit:BTC-USDT.okx", "BTC-USDT-SWAP.spot"})
    void shouldRejectWithTheAcceptedForms(String typed) {
        assertThatThrownBy(() -> InstrumentName.parse(typed)).hasMessageContainingAll("'" + typed + "'", "BTC/USDT");
    }

    @Test
    void shouldResolveEveryPrintedNameInAnyCell() {
        final Random random = new Random(1);
        for (int i = 0; i < 100; i++) {
            final List<InstrumentName> cell =
                    CELL.stream().filter(_ -> random.nextBoolean()).toList();
            for (final InstrumentName each : cell) {
                for (final String text :
                        List.of(each.qualified(), each.toString(), each.spelling() + "." + each.suffix())) {
                    assertThat(resolve(random.nextBoolean() ? text : text.toLowerCase(Locale.ROOT), cell))
                            .isEqualTo(each);
                }
            }
        }
    }
}
