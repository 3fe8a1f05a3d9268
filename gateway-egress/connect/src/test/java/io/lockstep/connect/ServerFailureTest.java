package io.lockstep.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.connect.kafka.KafkaSink;
import io.lockstep.connect.postgres.PostgresSink;
import io.lockstep.connect.redis.RedisSink;
import io.lockstep.connect.runtime.ConnectorStatus;
import io.lockstep.connect.runtime.ConnectorThread;
import io.lockstep.services.Await;
import io.lockstep.services.Server;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real clients, without a working server. */
@Tag("slow")
final class ServerFailureTest {
    private static final String PASSWORD = "hunter2";

    private final SampleLog log = new SampleLog();

    @TempDir
    private Path directory;

    private ConnectorThread start(String... settings) {
        final ConnectConfig config = ConnectConfig.load(null, List.of(settings));
        if (config.kafkaEvents() != null) {
            return new ConnectorThread(KafkaSink.connector(config.kafkaEvents(), log));
        } else if (config.postgres() != null) {
            return new ConnectorThread(PostgresSink.connector(config.postgres(), log, false));
        }
        return new ConnectorThread(RedisSink.connector(Objects.requireNonNull(config.redis()), log));
    }

    private String properties(String text) throws IOException {
        return "kafka.properties-file=" + Files.writeString(directory.resolve("client.properties"), text);
    }

    private static String awaitError(ConnectorThread connector) throws Exception {
        Await.until("a failure", () -> connector.status().failures() > 0);
        return String.valueOf(connector.status().error());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"kafka.bootstrap-servers=%s", "postgres.url=jdbc:postgresql://%s/db", "redis.url=redis://%s"})
    void shouldHoldNoEventsAndNoClientsWhileTheServerIsDown(String setting) throws Exception {
        log.append(new SampleEvents().oneOfEach());
        final String timeouts = properties("request.timeout.ms=100\ndefault.api.timeout.ms=100\nclient.id=server-down");
        try (ConnectorThread connector = start(setting.formatted("127.0.0.1:" + Server.freePort()), timeouts)) {
            Await.until("three failures", () -> connector.status().failures() >= 3);

            assertThat(connector.status().state()).isEqualTo(ConnectorStatus.Phase.RETRYING);
            assertThat(log.delivered()).isZero();
            assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> thread.getName().contains("server-down"))
                    .hasSizeLessThanOrEqualTo(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Module required username=\"a\" %s;", "Module %s", "Module required password=a %s"})
    void shouldNotQuoteAMalformedJaasEntry(String entry) throws Exception {
        final String file =
                properties("security.protocol=SASL_PLAINTEXT\nsasl.jaas.config=" + entry.formatted(PASSWORD));
        try (ConnectorThread connector = start("kafka.bootstrap-servers=127.0.0.1:" + Server.freePort(), file)) {
            assertThat(awaitError(connector)).contains("sasl.jaas.config must").doesNotContain(PASSWORD);
        }
    }

    @Test
    void shouldNotRepeatAPasswordThatRedisQuotes() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ConnectorThread connector =
                        start("redis.url=redis://:" + PASSWORD + "@127.0.0.1:" + server.getLocalPort());
                Socket client = server.accept()) {
            final String reply = "-ERR unknown command `AUTH`, with args beginning with: `" + PASSWORD + "`\r\n";
            client.getOutputStream().write(reply.repeat(10).getBytes(UTF_8));

            assertThat(awaitError(connector))
                    .contains("does not support the login")
                    .doesNotContain(PASSWORD);
        }
    }
}
