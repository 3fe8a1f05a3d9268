package io.lockstep.clusternode.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.sun.net.httpserver.HttpServer;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.lockstep.clusternode.NodeConfig;
import io.lockstep.clusternode.aeron.MadeRecording;
import io.lockstep.clusternode.storage.DataDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A member with a long log, which has taken its last snapshot at the end. Its archive does not run. */
final class RetentionTest {
    private static final int SEGMENTS = 30;
    private static final int LENGTH = 1_024;
    private static final int LOG = 0;

    /** Above a member's base port. */
    private static final int STATUS = 6;

    @TempDir
    private Path directory;

    private final List<HttpServer> members = new ArrayList<>();
    private final ListAppender<ILoggingEvent> said = new ListAppender<>();

    @BeforeEach
    void listen() {
        said.start();
        ((Logger) LoggerFactory.getLogger(RetentionFloor.class)).addAppender(said);
    }

    @AfterEach
    void stop() {
        ((Logger) LoggerFactory.getLogger(RetentionFloor.class)).detachAppender(said);
        members.forEach(member -> member.stop(0));
    }

    /** @return its address, as in the setting {@code members} */
    private String member(String page) throws IOException {
        final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/status", exchange -> {
            try (exchange) {
                final byte[] body = page.getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
        members.add(server);
        return "127.0.0.1:" + (server.getAddress().getPort() - STATUS);
    }

    private NodeConfig config(Path coldDir, String... addresses) {
        return config("", coldDir, addresses);
    }

    private NodeConfig config(String backup, Path coldDir, String... addresses) {
        return NodeConfig.load(
                null,
                List.of(
                        "data-dir=" + directory,
                        "members=[\"" + String.join("\",\"", addresses) + "\"]",
                        "retain.cold-dir=" + coldDir,
                        "backup=" + backup,
                        "retain.days=1",
                        "retain.snapshots=1"));
    }

    private void write(DataDirectory data) throws IOException {
        Files.createDirectories(data.archive().toPath());
        Files.createDirectories(data.cluster().toPath());
        final byte[] frames = Arrays.copyOf(new MadeRecording(LENGTH).first(LENGTH), LENGTH);
        for (int i = 0; i < SEGMENTS; i++) {
            final Path segment = data.archive().toPath().resolve(LOG + "-" + i * LENGTH + ".rec");
            Files.write(segment, frames);
            Files.setLastModifiedTime(segment, FileTime.from(Instant.now().minus(Duration.ofDays(2))));
        }
        try (RecordingLog log = new RecordingLog(data.cluster(), true)) {
            log.appendTerm(LOG, 0, 0, 1);
            log.appendSnapshot(1, 0, 0, SEGMENTS * LENGTH, 2, ConsensusModule.Configuration.SERVICE_ID);
        }
    }

    @FunctionalInterface
    private interface Check {
        void carryOut(Retention retention, Snapshots snapshots) throws IOException;
    }

    private void with(NodeConfig config, Check check) throws IOException {
        try (DataDirectory data = new DataDirectory(directory)) {
            write(data);
            final Retention retention = new Retention(config, data, () -> {
                throw new IllegalStateException("something is to be removed");
            });
            try (Snapshots snapshots = new Snapshots(data.cluster(), config.upkeep())) {
                snapshots.look(1);
                check.carryOut(retention, snapshots);
            }
        }
    }

    @Test
    void shouldRemoveNothingWhereNobodyAskedForIt() throws IOException {
        with(
                NodeConfig.load(null, List.of("data-dir=" + directory)),
                (retention, snapshots) ->
                        assertThatCode(() -> retention.tidy(snapshots.old(1))).doesNotThrowAnyException());
    }

    /** Whoever has years of log and sets a place for it gets snapshots meanwhile. */
    @Test
    void shouldMoveAFewFilesAtOnce(@TempDir Path cold) throws IOException {
        with(config(cold, member("")), (retention, snapshots) -> {
            assertThatThrownBy(() -> retention.tidy(snapshots.old(1))).hasMessage("something is to be removed");
            try (Stream<Path> files = Files.list(cold.resolve("node-0"))) {
                assertThat(files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".rec")))
                        .hasSize(Retention.AT_ONCE)
                        .contains("0-0.rec");
            }
        });
    }

    @Test
    void shouldKeepWhatTheBackupStillNeeds(@TempDir Path cold) throws IOException {
        final String backup = member("{\"role\":\"FOLLOWER\",\"snapshotPosition\":" + (2 * LENGTH + 1) + "}");
        with(config(backup, cold, member("")), (retention, snapshots) -> {
            assertThatThrownBy(() -> retention.tidy(snapshots.old(1))).hasMessage("something is to be removed");
            assertThat(cold.resolve("node-0").toFile().list())
                    .containsExactlyInAnyOrder("SHA256SUMS", "0-0.rec", "0-" + LENGTH + ".rec");
        });
    }

    /** As from another machine: by default a page can be read on the member's own only. */
    @Test
    void shouldSayOnceWhoseAnswerIsMissing(@TempDir Path cold) throws IOException {
        final String[] addresses = {
            member(""), member("{\"role\":\"FOLLOWER\",\"snapshotPosition\":30720}"), member("nothing to be seen")
        };
        with(config(cold, addresses), (retention, snapshots) -> {
            assertThat(retention.tidy(snapshots.old(1))).isFalse();
            assertThat(retention.tidy(snapshots.old(1))).isFalse();
        });
        assertThat(said.list)
                .singleElement()
                .extracting(ILoggingEvent::getFormattedMessage)
                .asString()
                .contains(
                        "2 (http://127.0.0.1:" + members.getLast().getAddress().getPort() + "/status)", "http-host")
                .doesNotContain(" 1 (");
        assertThat(cold).isEmptyDirectory();
        assertThat(Arrays.stream(addresses).distinct()).hasSize(3);
    }
}
