package io.lockstep.gatewayingress.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class StrategyVersionsTest {
    private static final String OLD = "dip@11111111";
    private static final String NEW = "dip@22222222";

    @Test
    void shouldMeanTheNewestOrTheOneThatIsNamed() throws IOException {
        final StrategyVersions versions = new StrategyVersions(
                Map.of(0, List.of("dip-2@33333333", OLD, NEW), 1, List.of(OLD, NEW, "other@44444444")), List.of());

        assertThat(versions.newest("dip")).isEqualTo(NEW);
        assertThat(versions.newest(OLD)).isEqualTo(OLD);
        assertThat(versions.newest("momentum")).isEqualTo("momentum");
    }

    @Test
    void shouldNameTheMemberWithoutTheJar() {
        final StrategyVersions versions =
                new StrategyVersions(Map.of(0, List.of(OLD), 1, List.of(OLD, NEW), 2, List.of(OLD, NEW)), List.of());

        assertThatThrownBy(() -> versions.newest("dip"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("member 0 has no jar with " + NEW);
    }

    @Test
    void shouldRejectAVersionThatNoMemberHas() throws IOException {
        final StrategyVersions versions = new StrategyVersions(Map.of(0, List.of(OLD)), List.of());

        assertThat(versions.installed("dip")).isEqualTo(OLD);
        assertThat(versions.installed("momentum")).isEqualTo("momentum");
        assertThatThrownBy(() -> versions.installed(NEW)).hasMessageContaining("no member reports a jar with " + NEW);
    }
}
