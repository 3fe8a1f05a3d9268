package io.lockstep.gatewayingress.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.lockstep.process.log.ClusterAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SnapshotRequestTest {
    /** Of the status page, above a member's base port. */
    private static final int STATUS = 6;

    private volatile String page = "";

    /** A member that was too slow to say where its log was. */
    @Test
    void shouldNotTakeAnOldSnapshotForTheNewOne() throws IOException {
        final HttpServer member = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        member.createContext("/status", exchange -> {
            try (exchange) {
                final byte[] body = page.getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length == 0 ? -1 : body.length);
                exchange.getResponseBody().write(body);
            }
        });
        member.start();
        try {
            final String address = "127.0.0.1:" + (member.getAddress().getPort() - STATUS);
            final SnapshotRequest request = new SnapshotRequest(new ClusterAddress(List.of(address), "127.0.0.1"));
            page = "{\"role\":\"FOLLOWER\",\"snapshotPosition\":4096}";
            assertThat(request.isDone()).isFalse();
            assertThatThrownBy(request::mustBeDone).hasMessageContaining("have not confirmed it");
        } finally {
            member.stop(0);
        }
    }
}
