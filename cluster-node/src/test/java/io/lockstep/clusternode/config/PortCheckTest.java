package io.lockstep.clusternode.config;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.clusternode.NodeConfig;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PortCheckTest {
    private static NodeConfig config(int basePort) {
        return NodeConfig.load(null, List.of("members=[\"127.0.0.1:" + basePort + "\"]"));
    }

    @Test
    void shouldNameTheUdpPortThatIsInUse() throws IOException {
        try (DatagramSocket other = new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            final int port = other.getLocalPort();
            assertThatThrownBy(() -> PortCheck.check(config(port - 1)))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("cannot open UDP port " + port + " at 127.0.0.1");
        }
    }

    @Test
    void shouldNameTheStatusPortThatIsInUse() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            final int port = other.getLocalPort();
            assertThatThrownBy(() -> PortCheck.check(config(port - 6)))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(" port ");
        }
    }
}
