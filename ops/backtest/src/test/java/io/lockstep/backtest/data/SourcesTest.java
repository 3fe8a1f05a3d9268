package io.lockstep.backtest.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SourcesTest {
    @TempDir
    private Path folder;

    /** As people keep them: with licences, and recordings of markets that cannot be traded here. */
    @Test
    void shouldPlayTheRecordingsOfAFolder() throws IOException {
        Files.createFile(folder.resolve("usdm_btcusdt_20240808.gz"));
        Files.createFile(folder.resolve("cm_btcusd_perp_20240808.gz"));
        Files.createFile(folder.resolve("LICENSE"));

        final PastMarket market = Sources.open(List.of(folder.toString()), List.of());
        assertThat(market.instruments())
                .singleElement()
                .satisfies(one -> assertThat(one.symbol()).isEqualTo("BTCUSDT"));
        assertThat(market.notes()).contains("skipped 1 file: WebSocket recordings cannot be combined with other data");
    }
}
