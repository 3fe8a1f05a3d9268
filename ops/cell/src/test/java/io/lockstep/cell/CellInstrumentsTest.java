package io.lockstep.cell;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.command.CellConfig;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a paper venue must play for a cell: it calls everything by Binance's names. */
final class CellInstrumentsTest {
    private static final String PLAYED = "spot:BTCUSDT,usdm:BTCUSDT,spot:ETHUSDT,usdm:ETHUSDT";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"synthetic", "binance", "okx"})
    void shouldPlayForACellOfOkx(String source) throws Exception {
        final CellConfig cell = CellFiles.load("okx", directory);
        final CellInstruments instruments = CellInstruments.of(source, cell);
        assertThat(instruments.exchange().name()).isEqualTo("okx");
        assertThat(instruments.symbols()).isEqualTo(PLAYED);
        assertThat(instruments.instruments())
                .extracting(CellConfig.Instrument::venue)
                .containsExactly(Venue.OKX_SPOT, Venue.OKX_SWAP, Venue.OKX_SPOT, Venue.OKX_SWAP);
    }

    @Test
    void shouldPlayForACellOfBinance() throws Exception {
        final CellInstruments instruments = CellInstruments.of("synthetic", CellFiles.load(null, directory));
        assertThat(instruments.exchange().name()).isEqualTo("binance");
        assertThat(instruments.symbols()).isEqualTo(PLAYED);
    }
}
