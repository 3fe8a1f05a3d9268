package io.lockstep.gatewayegress;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.gatewayingress.feed.AppliedFile;
import io.lockstep.process.deployment.SettingsFile;
import io.lockstep.process.status.ProcessInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AddedAccountsTest {
    private static final String FIRST = "{ id = 0, venue = BINANCE_SPOT, api-key = a }";
    private static final String SECOND = "{ id = 3, venue = OKX_SWAP, api-key = b }";

    private static List<Integer> opened(String... settings) {
        try (KeyRotation keys = new KeyRotation(Duration.ZERO);
                AddedAccounts added = new AddedAccounts(
                        GatewayConfig.load(null, List.of("accounts=[" + FIRST + "]")),
                        () -> GatewayConfig.load(null, List.of(settings)),
                        keys)) {
            added.check();
            added.check();
            final List<Integer> ids = new ArrayList<>();
            for (AddedAccounts.Added next = added.poll(); next != null; next = added.poll()) {
                ids.add(next.account().id());
                next.key().close();
            }
            return ids;
        }
    }

    @Test
    void shouldListASavedAccountOnSeveralMachinesOnlyOnceItIsConfirmed(@TempDir Path folder) throws IOException {
        final String text = """
            deployment { members = ["127.0.0.1:20000", "127.0.0.2:20000", "127.0.0.3:20000"], gateways { 1 = "127.0.0.1:20110" } }
            trading.exchange = binance
            include "derived.conf"
            gateway.accounts = [%s]
            """;
        final String cell = "cell { instruments = [], shards = [], strategies = [] }\n";
        final Path derived = Files.writeString(folder.resolve("derived.conf"), cell);
        final Path file = Files.writeString(folder.resolve("lockstep.conf"), text.formatted(FIRST));
        final Supplier<GatewayConfig> latest = AddedAccounts.following(file, List.of("id=1"));
        try {
            Files.writeString(file, text.formatted(FIRST + "," + SECOND));
            assertThat(latest.get().accounts()).hasSize(1);
            assertThat(ProcessInfo.now().settings())
                    .as("doctor advises no restart")
                    .containsEntry(
                            "gateway", SettingsFile.read(file).checksums().get("gateway"));

            Files.writeString(derived, cell + AppliedFile.confirmation(file));
            assertThat(latest.get().accounts()).hasSize(2);
        } finally {
            ProcessInfo.startedWith(Map.of());
        }
    }

    @Test
    void shouldOpenANewAccountOnceAndOnlyForTheSameCell() {
        final String both = "accounts=[" + FIRST + "," + SECOND + "]";
        assertThat(opened(both)).containsExactly(3);
        assertThat(opened(both, "cell-identity=00000000000000a1")).isEmpty();
        assertThat(opened(both, "cell=2")).isEmpty();
        assertThat(opened("accounts=[" + SECOND + "]")).isEmpty();
        assertThat(opened("accounts=[")).isEmpty();
    }
}
