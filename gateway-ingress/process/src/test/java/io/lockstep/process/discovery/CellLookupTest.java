package io.lockstep.process.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.log.ClusterAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CellLookupTest {
    private static final String A = "00000000000000aa";
    private static final String B = "00000000000000bb";

    private static RegisteredProcess process(String kind, long startedAtMs, String identity, String... members) {
        return new RegisteredProcess(
                kind, kind, "127.0.0.1", 1, "", "1", startedAtMs, identity, List.of(members), null);
    }

    private static ClusterAddress select(long pinned, RegisteredProcess... processes) {
        return CellLookup.select(
                "prod",
                Map.of("prod", List.of(processes)),
                new ClusterAddress(List.of("127.0.0.1:9"), "127.0.0.1", pinned));
    }

    @Test
    void shouldTakeAllAddressesAndTheIdentityFromTheNewestMember() {
        assertThat(select(
                        0,
                        process("member", 1, A, "127.0.0.1:10", "127.0.0.1:20", "127.0.0.1:30"),
                        process("member", 2, A, "127.0.0.1:10", "127.0.0.1:20", "127.0.0.1:40"),
                        process("edge", 3, A, "127.0.0.1:10")))
                .isEqualTo(
                        new ClusterAddress(List.of("127.0.0.1:10", "127.0.0.1:20", "127.0.0.1:40"), "127.0.0.1", 0xaa));
    }

    @Test
    void shouldRefuseToGuessBetweenCellsOfOneName() {
        final RegisteredProcess first = process("member", 1, A, "127.0.0.1:10");
        final RegisteredProcess second = process("member", 2, B, "127.0.0.1:20");

        assertThatThrownBy(() -> select(0, first, second)).hasMessageContainingAll("several cells", A, B);
        assertThatThrownBy(() -> select(0, first, process("member", 2, "", "127.0.0.1:20")))
                .hasMessageContaining("several cells");
        assertThat(select(0xaa, first, second).members()).containsExactly("127.0.0.1:10");
    }

    @Test
    void shouldRefuseACellWithAnotherIdentityThanTheSettings() {
        assertThatThrownBy(() -> select(0xbb, process("member", 1, A, "127.0.0.1:10")))
                .hasMessageContaining("identity [" + A + "], but your settings are for " + B);
    }

    @Test
    void shouldNameTheRegisteredCellsForAnUnknownName() {
        assertThatThrownBy(() -> CellLookup.select(
                        "prd", Map.of("prod", List.of()), new ClusterAddress(List.of("127.0.0.1:9"), "127.0.0.1")))
                .hasMessage("no cell \"prd\" is registered. Registered cells: prod");
    }

    @Test
    void shouldNeedZooKeeperOnlyForAName() {
        assertThat(CellLookup.resolve(ConfigFiles.load("operator", null, List.of("zookeeper=127.0.0.1:1")))
                        .members())
                .hasSize(3);
        assertThatThrownBy(() ->
                        CellLookup.resolve(ConfigFiles.load("operator", null, List.of("cell-name=prod", "zookeeper="))))
                .hasMessageContaining("set LOCKSTEP_ZOOKEEPER");
    }
}
