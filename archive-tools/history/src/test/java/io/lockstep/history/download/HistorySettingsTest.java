package io.lockstep.history.download;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HistorySettingsTest {
    @Test
    void shouldPassADeploymentsConnectionsToABot(@TempDir Path directory) throws IOException {
        final Path deployment = Files.writeString(directory.resolve("lockstep.conf"), """
                deployment.mode = testnet
                trading.exchange = "okx, binance:http://relay.test"
                network { proxy = "literal:http://proxy.test:1", certificates = ca.pem, sites = [okx-eea] }
                """);
        final String text =
                HistorySettings.forWarmUp(null, deployment, List.of()).connectionsFile();

        final HistorySettings ofBot =
                HistorySettings.load(Files.writeString(directory.resolve("history.conf"), text), List.of());

        assertThat(ofBot.config().getString("live.proxy")).isEqualTo("http://proxy.test:1");
        assertThat(Path.of(ofBot.config().getString("live.certificates"))).isAbsolute();
        assertThat(Stream.of("live.okx.rest", "live.binance.usdm-rest", "binance-archive", "live.bybit.rest")
                        .map(ofBot::url))
                .containsExactly(
                        "https://eea.okx.com", "http://relay.test", "http://relay.test", "https://api.bybit.com");
    }
}
