package io.lockstep.process.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.services.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingServer;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Against a real ZooKeeper server. */
@Tag("slow")
final class RegistrationTest {
    private static final Duration SESSION = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final RegisteredProcess MEMBER = member(1);
    private static final String PATH = Registry.BASE_PATH + "/prod/member-0@127.0.0.1:21006";

    private final List<AutoCloseable> open = new ArrayList<>();
    private final int port = InstanceSpec.getRandomPort();
    private final String servers = "127.0.0.1:" + port;

    @SuppressWarnings("NullAway.Init")
    private TestingServer server;

    private static RegisteredProcess member(long startedAtMs) {
        return new RegisteredProcess(
                "member-0",
                "member",
                "127.0.0.1",
                21_006,
                "http://127.0.0.1:21006",
                "1",
                startedAtMs,
                "",
                List.of("127.0.0.1:21000"),
                null);
    }

    /** Each call starts a server without data. */
    @BeforeEach
    void startServer() throws Exception {
        final Map<String, Object> loopback = Map.of("clientPortAddress", "127.0.0.1");
        server = new TestingServer(new InstanceSpec(null, port, -1, -1, true, -1, 500, -1, loopback), true);
        open.add(server);
    }

    @AfterEach
    void stop() {
        CloseHelper.quietCloseAll(open.reversed());
    }

    private Registration register(String cell, Duration session) {
        final Registration registration = new Registration(servers, cell, () -> MEMBER, session);
        open.add(registration);
        return registration;
    }

    private CuratorFramework client() {
        final CuratorFramework client = CuratorFrameworkFactory.newClient(servers, new RetryNTimes(100, 100));
        open.add(client);
        client.start();
        return client;
    }

    private void awaitCells(Map<String, List<RegisteredProcess>> expected) throws Exception {
        try (Registry registry = Registry.connect(servers, TIMEOUT)) {
            Await.until(expected.toString(), () -> registry.cells().equals(expected));
        }
    }

    @Test
    void shouldListEachCellUntilItsLastProcessStops() throws Exception {
        awaitCells(Map.of());
        register("prod", SESSION);
        final Registration test = register("test", Duration.ofMinutes(5));
        awaitCells(Map.of("prod", List.of(MEMBER), "test", List.of(MEMBER)));

        test.close();

        awaitCells(Map.of("prod", List.of(MEMBER)));
    }

    @Test
    void shouldStartAndStopWhileZooKeeperIsDownAndRegisterWhenItReturns() throws Exception {
        server.stop();
        register("stopped", Duration.ofHours(1)).close();
        register("prod", SESSION);
        assertThatThrownBy(() -> Registry.connect(servers, Duration.ofMillis(100)))
                .isInstanceOf(IOException.class)
                .hasMessage("ZooKeeper at " + servers + " did not respond within 100 ms");

        server.restart();

        awaitCells(Map.of("prod", List.of(MEMBER)));
    }

    /** The new server knows neither the session nor the transactions that the client has seen. */
    @Test
    void shouldRegisterInANewSessionAfterZooKeeperLosesItsData() throws Exception {
        register("prod", SESSION);
        awaitCells(Map.of("prod", List.of(MEMBER)));

        server.close();
        startServer();

        awaitCells(Map.of("prod", List.of(MEMBER)));
    }

    @Test
    void shouldReplaceTheEntryOfACrashedPredecessorAndRestoreADeletedOne() throws Exception {
        try (Registry crashed = Registry.connect(servers, TIMEOUT)) {
            crashed.register("prod", member(0));
            register("prod", TIMEOUT.dividedBy(6));
            awaitCells(Map.of("prod", List.of(MEMBER)));
        }
        final CuratorFramework client = client();
        final Stat before = client.checkExists().forPath(PATH);
        assertThat(before).as("the entry outlives its predecessor's session").isNotNull();

        client.delete().forPath(PATH);

        awaitCells(Map.of("prod", List.of(MEMBER)));
    }

    @Test
    void shouldBeReadableByCuratorAndSkipForeignEntries() throws Exception {
        register("prod", TIMEOUT);
        awaitCells(Map.of("prod", List.of(MEMBER)));
        final CuratorFramework client = client();
        final ServiceInstance<Object> instance = ServiceDiscoveryBuilder.builder(Object.class)
                .client(client)
                .basePath(Registry.BASE_PATH)
                .build()
                .queryForInstances("prod")
                .iterator()
                .next();
        assertThat(instance.getAddress() + ":" + instance.getPort()).isEqualTo("127.0.0.1:21006");
        assertThat(instance.getPayload().toString()).contains("kind=member", "members=[127.0.0.1:21000]");

        final List<String> foreign =
                List.of("", "null", "{}", "not JSON", "{\"payload\":{\"@class\":\"java.io.File\"}}");
        for (int i = 0; i < foreign.size(); i++) {
            client.create().forPath(PATH + i, foreign.get(i).getBytes(StandardCharsets.UTF_8));
        }

        awaitCells(Map.of("prod", List.of(MEMBER)));
    }
}
