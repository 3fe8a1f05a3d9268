package io.lockstep.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.lockstep.codecs.FreePorts;
import io.lockstep.process.net.AddressBans;
import io.lockstep.process.net.Route;
import io.lockstep.process.net.VenueBodies;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A process whose venue is not there when it starts. */
@Timeout(60)
class WorkLoopTest {
    private final AtomicBoolean running = new AtomicBoolean(true);
    private final AtomicInteger tries = new AtomicInteger();
    private final List<HttpServer> servers = new ArrayList<>();
    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

    @TempDir
    private Path directory;

    @SuppressWarnings("NullAway.Init")
    private VenueBodies bodies;

    @BeforeEach
    void open() {
        bodies = new VenueBodies(group, Route.direct(), new AddressBans(directory));
    }

    @AfterEach
    void stopVenues() {
        servers.forEach(server -> server.stop(0));
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }

    @Test
    void waitsForAVenueThatIsNotStartedYet() throws IOException {
        final int port = FreePorts.reserve(1);
        final int exit = WorkLoop.run(
                "feed",
                () -> {
                    if (tries.incrementAndGet() == 2) {
                        startVenue(port, 200);
                    }
                    return new OneRound(bodies.get(venue(port), "/api/v3/exchangeInfo"));
                },
                running);
        assertThat(exit).isZero();
        assertThat(tries).hasValue(2);
    }

    @Test
    void exitsForARestartAfterAWrappedTransientError() {
        final WorkLoop.Opener opener = () -> {
            throw new IOException("cannot read the secret", new NotThereYetException("Vault is sealed", null));
        };

        assertThat(WorkLoop.run("edge", opener, running)).isEqualTo(3);
    }

    @Test
    void waitsForAVenueThatIsBusy() throws IOException {
        final int port = FreePorts.reserve(1);
        startVenue(port, 429, 503, 200);
        final int exit = WorkLoop.run("feed", () -> new OneRound(bodies.get(venue(port), "/")), running);
        assertThat(exit).isZero();
    }

    @Test
    void doesNotWaitForAnAnswerThatWillNotChange() throws IOException {
        final int port = FreePorts.reserve(1);
        startVenue(port, 451);
        final int exit = WorkLoop.run("feed", () -> new OneRound(bodies.get(venue(port), "/")), running);
        assertThat(exit).isEqualTo(2);
    }

    @Test
    void stopsWhileItWaits() {
        final int exit = WorkLoop.run(
                "feed",
                () -> {
                    running.set(false);
                    throw new NotThereYetException("no venue", null);
                },
                running);
        assertThat(exit).isZero();
    }

    private static URI venue(int port) {
        return URI.create("http://localhost:" + port);
    }

    /** Answers with these statuses, one after the other. */
    private void startVenue(int port, int... statuses) throws IOException {
        final AtomicInteger asked = new AtomicInteger();
        final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        servers.add(server);
        server.createContext("/", exchange -> {
            final byte[] body = "rules".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(statuses[asked.getAndIncrement()], body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    /** Ends its process after its first round. */
    private final class OneRound implements WorkLoop.Worker {
        OneRound(byte[] rules) {
            assertThat(rules).asString().isEqualTo("rules");
        }

        @Override
        public int poll() {
            running.set(false);
            return 1;
        }

        @Override
        public void close() {}
    }
}
