package io.lockstep.process.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class DurableLogTest {
    @Test
    void shouldWaitForAMajority() throws Exception {
        final AtomicLong growing = new AtomicLong();
        final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        serve(server, "/ahead", () -> 1_000);
        serve(server, "/behind", () -> 32);
        serve(server, "/growing", () -> growing.addAndGet(32));
        server.createContext("/silent", _ -> {});
        server.start();
        try {
            await(server, Duration.ofSeconds(30), "/silent", "/ahead", "/growing");
            assertThat(growing.get()).isGreaterThanOrEqualTo(128);
            await(server, Duration.ofSeconds(30), "/older-build", "/ahead", "/behind");
            assertThatThrownBy(() -> await(server, Duration.ofMillis(200), "/ahead", "/behind", "/silent"))
                    .hasMessageContainingAll("fsynced log position 128", "/behind");

            // A minority suffices only while the cluster commits.
            server.createContext("/closed", HttpExchange::close);
            await(server, Duration.ofSeconds(30), "/silent", "/closed", "/growing");
            assertThatThrownBy(() -> await(server, Duration.ofMillis(2_300), "/silent", "/closed", "/ahead"))
                    .hasMessageContaining("/closed");
        } finally {
            server.stop(0);
        }
    }

    @Tag("slow")
    @Test
    void shouldStopWaitingWhileNoStatusPortRespondsAlthoughTheLogCanBeRead() throws Exception {
        final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        final AtomicBoolean isBlocked = new AtomicBoolean(true);
        serve(server, "/member", () -> {
            if (isBlocked.get()) {
                throw new IllegalStateException("blocked");
            }
            return 32;
        });
        server.start();
        final URI page = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/member");
        try (DurableLog log = new DurableLog(List.of(page), Duration.ofSeconds(3))) {
            assertThatThrownBy(() -> log.await(128)).hasMessageContaining("/member");
            log.await(128);

            isBlocked.set(false);
            final long deadlineNs = System.nanoTime() + Duration.ofSeconds(30).toNanos();
            assertThatThrownBy(() -> {
                        while (System.nanoTime() - deadlineNs < 0) {
                            log.await(128);
                        }
                    })
                    .hasMessageContaining("fsynced log position 128");
        } finally {
            server.stop(0);
        }
    }

    private static void await(HttpServer server, Duration timeout, String... members) throws Exception {
        final String base = "http://127.0.0.1:" + server.getAddress().getPort();
        try (DurableLog log = new DurableLog(
                Stream.of(members).map(path -> URI.create(base + path)).toList(), timeout)) {
            log.await(128);
        }
    }

    private static void serve(HttpServer server, String path, LongSupplier position) {
        server.createContext(path, exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write(Long.toString(position.getAsLong()).getBytes(StandardCharsets.UTF_8));
            }
        });
    }
}
