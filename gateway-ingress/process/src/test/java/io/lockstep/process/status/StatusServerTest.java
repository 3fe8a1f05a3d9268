package io.lockstep.process.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.process.ProcessClock;
import io.lockstep.process.Pulse;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class StatusServerTest {
    private static int code(StatusServer server, String path) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            final URI page = URI.create("http://127.0.0.1:" + server.port() + path);
            return http.send(
                            HttpRequest.newBuilder(page)
                                    .timeout(Duration.ofSeconds(30))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }

    @Test
    void shouldTellOneThatWaitsFromOneThatHangs() throws IOException, InterruptedException {
        final AtomicBoolean isReady = new AtomicBoolean();
        try (StatusServer server = new StatusServer("127.0.0.1", 0, new CollectorRegistry(), Map::of, isReady::get)) {
            final Pulse pulse = new Pulse();
            server.livesWhile(pulse::isFelt);
            assertThat(code(server, "/health/live")).isEqualTo(200);
            assertThat(code(server, "/health")).isEqualTo(503);
            isReady.set(true);
            assertThat(code(server, "/health")).isEqualTo(200);
            pulse.beat(ProcessClock.epochNs() - Pulse.LIMIT_NS);
            assertThat(code(server, "/health/live")).isEqualTo(503);
            assertThat(code(server, "/health")).isEqualTo(503);
        }
    }

    @Test
    void shouldNameAPortThatIsInUse() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            final int port = other.getLocalPort();
            assertThatThrownBy(() -> new StatusServer("127.0.0.1", port, new CollectorRegistry(), Map::of, () -> true))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("port " + port + " at 127.0.0.1")
                    .hasMessageContaining("http-port");
        }
    }
}
