package io.lockstep.process.net;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Against a server that echoes each request, or closes the connection instead. */
final class RestLinkTest {
    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Semaphore mail = new Semaphore(0);
    private final Mailbox mailbox = new Mailbox(16, mail::release);
    private final AtomicInteger requestsToDrop = new AtomicInteger();
    private final AtomicInteger requests = new AtomicInteger();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    RestLinkTest() throws IOException {
        server.createContext("/", exchange -> {
            requests.incrementAndGet();
            try (exchange) {
                if (requestsToDrop.getAndDecrement() <= 0) {
                    final byte[] body = (exchange.getRequestMethod() + " " + exchange.getRequestURI())
                            .getBytes(StandardCharsets.UTF_8);
                    exchange.getResponseHeaders()
                            .add("X-Echo", exchange.getRequestHeaders().getFirst("X-Key"));
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                }
            }
        });
        server.start();
    }

    @AfterEach
    void close() {
        server.stop(0);
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }

    private String send(RestLink link, boolean isPost, String target) throws InterruptedException {
        final List<String> responses = new ArrayList<>();
        final RestLink.Answer answer =
                (status, headers, body) -> responses.add(status + " " + headers.get("x-echo") + " " + body);
        if (isPost) {
            link.post(target, Map.of("X-Key", "k"), "", answer);
        } else {
            link.get(target, Map.of("X-Key", "k"), answer);
        }
        assertThat(mail.tryAcquire(20, TimeUnit.SECONDS)).isTrue();
        mailbox.drain(16);
        assertThat(responses).hasSize(1);
        return responses.getFirst();
    }

    private RestLink direct() {
        return new RestLink(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort()), Route.direct(), mailbox, group);
    }

    @ParameterizedTest
    @EnumSource
    void shouldReuseOneConnectionThroughAProxy(Proxy.Kind kind) throws Exception {
        try (TestProxy proxy = new TestProxy(kind, server.getAddress().getPort())) {
            final Route route = new Route(Trust.ofThisMachine(), new Proxy(kind, "127.0.0.1", proxy.port(), "", ""));
            try (RestLink link = new RestLink(URI.create("http://venue.test"), route, mailbox, group)) {
                assertThat(send(link, false, "/a?symbol=币")).isEqualTo("200 k GET /a?symbol=%E5%B8%81");
                assertThat(send(link, true, "/b?x=%2B")).isEqualTo("200 k POST /b?x=%2B");
            }
            assertThat(proxy.asked).containsExactly("venue.test:80");
        }
    }

    @Test
    void shouldRepeatOnlyAGetWhoseReusedConnectionWasClosed() throws Exception {
        try (RestLink link = direct()) {
            send(link, false, "/a");
            requestsToDrop.set(1);
            assertThat(send(link, false, "/b")).isEqualTo("200 k GET /b");
            requestsToDrop.set(1);
            assertThat(send(link, true, "/c")).startsWith("0 ");
            assertThat(requests).hasValue(4);
        }
    }

    @Test
    void shouldReportWhyThereIsNoResponse() throws Exception {
        try (RestLink link = direct()) {
            requestsToDrop.set(1);
            assertThat(send(link, false, "/a")).isEqualTo("0 null the connection was closed without a response");
        }
    }
}
