package io.lockstep.edge.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.lockstep.process.log.ClusterAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

final class MembersTest {
    /** Of the status server, behind the member's base port. */
    private static final int STATUS = 6;

    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final AtomicReference<String> role = new AtomicReference<>("LEADER");
    private final AtomicLong nowNs = new AtomicLong();

    private String told(Members members) {
        return members.latest().toString();
    }

    /** As a script that asks once an hour. */
    @Test
    void shouldTellWhatTheMembersSayNow() throws IOException {
        final HttpServer member = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        member.createContext("/status", exchange -> {
            final byte[] body = ("{\"role\": \"" + role.get() + "\"}").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        member.start();
        final String address = "127.0.0.1:" + (member.getAddress().getPort() - STATUS);
        try (Members members = new Members(new ClusterAddress(List.of(address), "127.0.0.1"), List.of(), nowNs::get)) {
            final long untilNs = System.nanoTime() + LIMIT_NS;
            while (!told(members).contains("LEADER")) { // one that answers late is silent
                assertThat(System.nanoTime()).isLessThan(untilNs);
                LockSupport.parkNanos(PAUSE_NS);
            }
            role.set("FOLLOWER");
            nowNs.addAndGet(TimeUnit.HOURS.toNanos(1));
            members.refresh();
            assertThat(told(members)).doesNotContain("LEADER");
        } finally {
            member.stop(0);
        }
    }
}
