package io.lockstep.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.process.log.ClusterAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HostPortTest {
    @ParameterizedTest
    @ValueSource(strings = {"venue.test:80", "10.0.0.1:20000", "[::1]:20000", "[fe80::1%eth0]:1"})
    void shouldReadWhatItWrites(String text) {
        assertThat(HostPort.parse("members", text)).hasToString(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "host", ":1", "host:", "host:port", "::1:20000", "[::1]", "[::1:20000", "a:1:2", "a:123456"})
    void shouldNameTheSetting(String text) {
        assertThatThrownBy(() -> HostPort.parse("members", text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("members must be host:port");
    }

    @Test
    void shouldFindMembersAtAnyAddress() {
        final ClusterAddress address = new ClusterAddress(List.of("[::1]:20000"), "::1");
        assertThat(address.archive(0)).isEqualTo("[::1]:20001");
        assertThat(address.egressHost()).isEqualTo("[::1]");
    }
}
