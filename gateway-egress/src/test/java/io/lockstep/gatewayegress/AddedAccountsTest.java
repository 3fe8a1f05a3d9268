package io.lockstep.gatewayegress;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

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
    void shouldOpenANewAccountOnceAndOnlyForTheSameCell() {
        final String both = "accounts=[" + FIRST + "," + SECOND + "]";
        assertThat(opened(both)).containsExactly(3);
        assertThat(opened(both, "cell-identity=00000000000000a1")).isEmpty();
        assertThat(opened(both, "cell=2")).isEmpty();
        assertThat(opened("accounts=[" + SECOND + "]")).isEmpty();
        assertThat(opened("accounts=[")).isEmpty();
    }
}
