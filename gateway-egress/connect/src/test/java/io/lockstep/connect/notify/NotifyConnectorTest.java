package io.lockstep.connect.notify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.DurableFiles;
import io.lockstep.codecs.FreePorts;
import io.lockstep.connect.runtime.ConnectorStatus;
import io.lockstep.connect.runtime.ConnectorThread;
import io.lockstep.events.Cursor;
import io.lockstep.events.alerts.MonitorState;
import io.lockstep.events.alerts.Notification;
import io.lockstep.process.HostPort;
import io.lockstep.process.redundancy.Takeover;
import io.lockstep.process.status.StatusClient;
import io.lockstep.process.status.StatusServer;
import io.lockstep.services.Await;
import io.lockstep.services.Server;
import io.prometheus.client.CollectorRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The notifier with real threads, files and sockets. A list of halts stands in for the log. */
@Tag("slow")
final class NotifyConnectorTest {
    private final HostedServices services = new HostedServices();
    private final List<Notification> log = new CopyOnWriteArrayList<>();
    private final List<Instance> instances = new ArrayList<>();
    private volatile boolean isClusterUp = true;

    @TempDir
    private Path directory;

    NotifyConnectorTest() throws IOException {}

    @AfterEach
    void close() {
        CloseHelper.closeAll(instances);
        services.close();
    }

    private final class Instance implements AutoCloseable {
        private final CollectorRegistry metrics = new CollectorRegistry();
        private final StatusServer server;
        private final ConnectorThread thread;

        Instance(String name, int port, String... more) throws IOException {
            final List<String> settings = services.settings("webhook", "heartbeat");
            settings.addAll(List.of(
                    "data-dir=" + directory.resolve(name),
                    "notify.heartbeat.interval=1s",
                    "notify.cluster-timeout=1h"));
            final NotifyConnector connector = new NotifyConnector(Samples.settings(settings, more), this::source);
            server = new StatusServer("127.0.0.1", port, metrics, Map::of, () -> true);
            connector.serve(server, metrics);
            thread = new ConnectorThread(connector);
            instances.add(this);
        }

        /** The cursor is the number of notifications that were read. */
        private AlertSource source(Outbox outbox) {
            return new AlertSource() {
                private long progress;

                @Override
                public long poll(Instant now) {
                    if (isClusterUp) {
                        final List<Notification> all = List.copyOf(log);
                        final Cursor cursor =
                                Objects.requireNonNullElse(outbox.monitor().cursor(), Cursor.START);
                        outbox.add(
                                all.subList((int) cursor.position(), all.size()),
                                new MonitorState(
                                        "", Cursor.endOf(all.size()), now, List.of(), Map.of(), null, null, null));
                        progress++;
                    }
                    return progress;
                }

                @Override
                public void close() {}
            };
        }

        boolean is(ConnectorStatus.Phase phase) {
            return thread.status().state() == phase;
        }

        double metric(String name) {
            final Double value = metrics.getSampleValue(name, new String[] {"channel"}, new String[] {"webhook"});
            return value == null ? -1 : value;
        }

        @Override
        public void close() {
            CloseHelper.closeAll(thread, server);
        }
    }

    private List<String> delivered() {
        return services.accepted("webhook").stream()
                .flatMap(body -> body.get("data").valueStream())
                .map(each ->
                        each.get("status").asText() + " " + each.get("title").asText())
                .toList();
    }

    private void haltAndAwait(String title) throws Exception {
        log.add(Samples.halt(title));
        Await.until(title, () -> delivered().contains("firing " + title));
    }

    @Test
    void shouldReportAChannelThatItCannotReachWithoutSendingOnIt() throws Exception {
        final int port = FreePorts.find(new int[] {0});
        final Instance instance =
                new Instance("a", 0, "notify.slack.url=http://127.0.0.1:" + port + HostedServices.SLACK_PATH);
        try (StatusClient http = new StatusClient(Duration.ofSeconds(10))) {
            final Callable<String> faults =
                    () -> http.page(new HostPort("127.0.0.1", instance.server.port()), Takeover.ROUTE)
                            .orElseThrow();
            Await.until(
                    "a fault",
                    () -> faults.call().contains("cannot use the channel slack: cannot connect to 127.0.0.1:" + port));
            assertThat(faults.call()).doesNotContain("SECRET", "webhook", "heartbeat");

            try (ServerSocket slack = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                Await.until("its end", () -> !faults.call().contains("slack"));
                try (Socket check = slack.accept()) {
                    assertThat(check.getInputStream()).isEmpty();
                }
            }
        }
    }

    @Test
    void shouldRetryAcrossARestartWithoutRepeatingAndWithholdTheHeartbeatMeanwhile() throws Exception {
        final Instance first = new Instance("a", 0);
        haltAndAwait("delivered");
        Await.until("a heartbeat", () -> !services.accepted("heartbeat").isEmpty());

        services.fail("webhook", new HostedServices.Response(503, ""));
        log.add(Samples.halt("queued"));
        Await.until("a retry", () -> services.refusals() >= 2);
        final int heartbeats = services.accepted("heartbeat").size();
        Await.until("another retry", () -> services.refusals() >= 3);
        assertThat(services.accepted("heartbeat")).hasSize(heartbeats);
        assertThat(first.metric("lockstep_notify_failing")).isOne();
        assertThat(first.metric("lockstep_notify_pending")).isOne();
        first.close();

        log.add(Samples.halt("while down"));
        services.recover("webhook");
        new Instance("a", 0);
        haltAndAwait("after the restart");
        assertThat(delivered())
                .containsExactly("firing delivered", "firing queued", "firing while down", "firing after the restart");
        Await.until("the next heartbeat", () -> services.accepted("heartbeat").size() > heartbeats);
    }

    @Test
    void shouldLetTheStandbyDeliverWhatTheActiveInstanceCouldNot() throws Exception {
        final int[] ports = {Server.freePort(), 0};
        while (ports[1] == 0 || ports[1] == ports[0]) {
            ports[1] = Server.freePort();
        }
        final String both = "notify.instances=127.0.0.1:" + ports[0] + ",127.0.0.1:" + ports[1];
        final Instance first = new Instance("a", ports[0], both, "notify.takeover-after=2s");
        haltAndAwait("alone");
        final Instance second = new Instance("b", ports[1], both);
        Await.until("the standby", () -> second.is(ConnectorStatus.Phase.STANDBY));
        haltAndAwait("with a standby");

        services.fail("webhook", new HostedServices.Response(503, ""));
        log.add(Samples.halt("queued"));
        final StateFile copy = new StateFile(directory.resolve("b/notify/state.json"));
        Await.until(
                "the copy", () -> copy.load(Samples.START).pending().containsValue(List.of(Samples.halt("queued"))));
        first.close();
        services.recover("webhook");
        haltAndAwait("after the takeover");

        final Instance returned = new Instance("a", ports[0], both);
        Await.until("the new standby", () -> returned.is(ConnectorStatus.Phase.STANDBY));
        haltAndAwait("after the return");
        assertThat(delivered())
                .containsExactly(
                        "firing alone",
                        "firing with a standby",
                        "firing queued",
                        "firing after the takeover",
                        "firing after the return");
    }

    @Test
    void shouldReportALostClusterOnceEvenWithoutUsableStorage() throws Exception {
        Files.writeString(directory.resolve("a"), "a file where the data directory should be");
        isClusterUp = false;
        new Instance("a", 0, "notify.cluster-timeout=2s");
        Await.until("the alert", () -> !delivered().isEmpty());
        isClusterUp = true;
        Await.until("its end", () -> delivered().size() > 1);

        assertThat(delivered()).startsWith("firing The cluster is unreachable", "resolved The cluster is unreachable");
    }

    @Test
    void shouldStartDespiteADamagedStateFile() throws Exception {
        DurableFiles.replacePrivate(directory.resolve("a/notify/state.json"), "{\"term\": 3".getBytes(UTF_8));
        final Instance instance = new Instance("a", 0);
        haltAndAwait("halt");
        Await.until("the metric", () -> instance.metric("lockstep_notify_sent_total") == 1);
        assertThat(delivered()).containsExactly("firing halt");
    }

    @Test
    void shouldWithholdTheHeartbeatWhileTheClusterIsLost() throws Exception {
        final Instance instance =
                new Instance("a", 0, "notify.heartbeat.stop-on-critical=true", "notify.cluster-timeout=1s");
        isClusterUp = false;
        Await.until("the alert", () -> !delivered().isEmpty());
        instance.close();

        // A new instance would send its first heartbeat at once.
        final int heartbeats = services.accepted("heartbeat").size();
        final Instance next = new Instance("a", 0, "notify.heartbeat.stop-on-critical=true");
        Await.until("its election", () -> next.metric("lockstep_notify_pending") == 0);
        next.close();
        assertThat(services.accepted("heartbeat")).hasSize(heartbeats);

        isClusterUp = true;
        new Instance("a", 0, "notify.heartbeat.stop-on-critical=true");
        Await.until("the next heartbeat", () -> services.accepted("heartbeat").size() > heartbeats);
    }
}
