package io.lockstep.gatewayegress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.lockstep.codecs.FreePorts;
import io.lockstep.codecs.Principals;
import io.lockstep.process.NotThereYetException;
import io.lockstep.process.WorkLoop;
import io.lockstep.services.Await;
import io.lockstep.services.Server;
import io.lockstep.services.VaultServer;
import io.lockstep.venue.VenueConfig;
import io.lockstep.venue.VenueProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A gateway process takes its keys from a real Vault, and uses them at the paper venue in the protocols of both exchanges. */
@Tag("slow")
final class KeyRotationTest {
    private static final String FIRST = "first-api-key-of-the-account";
    private static final String SECOND = "second-api-key-of-the-account";
    private static final String UNKNOWN = "api-key-unknown-to-the-venue";
    private static final String STALE = "lockstep_gateway_key_stale{account=\"0\",} ";

    private final AtomicBoolean running = new AtomicBoolean(true);
    private final int venuePort = Server.freePort();
    private final int statusPort = Server.freePort();

    @TempDir
    private Path folder;

    KeyRotationTest() throws IOException {}

    @Test
    void shouldRotateKeysAndOutliveASealedVault() throws Exception {
        final ListAppender<ILoggingEvent> log = new ListAppender<>();
        final Logger logger = (Logger) LoggerFactory.getLogger("io.lockstep");
        log.start();
        logger.addAppender(log);
        logger.setLevel(Level.INFO);
        try (VaultServer vault = new VaultServer()) {
            vault.start();
            final GatewayConfig config = gatewayConfig(vault);
            assertThatThrownBy(() -> new OrderGateway(config))
                    .hasMessageContaining("does not exist")
                    .isNotInstanceOf(NotThereYetException.class);
            store(vault, FIRST);
            vault.seal();
            assertThatThrownBy(() -> new OrderGateway(config)).isInstanceOf(NotThereYetException.class);
            vault.unseal();
            final FutureTask<Boolean> venue = run(() -> new VenueProcess(venueConfig()));
            final FutureTask<Boolean> gateway = run(() -> new OrderGateway(config));
            final String pages;
            try {
                pages = rotate(vault);
            } finally {
                running.set(false);
                gateway.get(1, TimeUnit.MINUTES);
                venue.get(1, TimeUnit.MINUTES);
            }
            final String lines = log.list.toString();
            assertThat(lines).contains("reloaded the key of account 0", "Vault is sealed");
            assertThat(List.of(lines, pages, files(folder.resolve("gateway"))))
                    .noneMatch(text -> Stream.of(FIRST, SECOND, UNKNOWN, VaultServer.ROOT_TOKEN)
                            .anyMatch(text::contains));
        } finally {
            logger.detachAppender(log);
            logger.setLevel(null);
        }
    }

    /** Returns the status and the metrics at the end. */
    private String rotate(VaultServer vault) throws Exception {
        awaitSessions("\"up\":true");

        vault.seal();
        Await.until("a failed read", () -> page("metrics").contains(STALE + "1"));
        awaitSessions("\"up\":true");
        vault.unseal();
        Await.until("a good read", () -> page("metrics").contains(STALE + "0"));

        store(vault, UNKNOWN);
        awaitSessions("\"up\":false");
        store(vault, SECOND);
        awaitSessions("\"up\":true");
        return page("status") + page("metrics");
    }

    private void awaitSessions(String state) throws Exception {
        Await.until("three sessions with " + state, () -> page("status").split(state, -1).length == 4);
    }

    /** The secret and the passphrase contain the API key, so that one search finds a leak of any of them. */
    private static void store(VaultServer vault, String key) throws Exception {
        vault.post(
                "secret/data/venue",
                "{\"data\":{\"api-key\":\"%s\",\"key\":\"%<s-secret\",\"phrase\":\"%<s-phrase\"}}".formatted(key));
    }

    private VenueConfig venueConfig() {
        final String key = "{api-key=%s,secret=%<s-secret,passphrase=%<s-phrase}";
        return VenueConfig.load(
                null,
                List.of(
                        "port=" + venuePort,
                        "http-port=0",
                        "data-dir=" + folder.resolve("venue"),
                        "strangers=false",
                        "keys=[" + key.formatted(FIRST) + "," + key.formatted(SECOND) + "]"));
    }

    /** The sessions connect without a cluster, as those of a standby do. */
    private GatewayConfig gatewayConfig(VaultServer vault) throws IOException {
        Principals.create(folder.resolve("principals"), List.of("gateway-1"));
        final String account = "{id=%d,venue=%s,api-key=\"vault:secret/venue#api-key\","
                + "key-file=\"vault:secret/venue#key\",passphrase-file=\"vault:secret/venue#phrase\"}";
        return GatewayConfig.load(
                null,
                List.of(
                        "id=1",
                        "data-dir=" + folder.resolve("gateway"),
                        "kill-file=" + folder.resolve("kill"),
                        "principals=" + folder.resolve("principals"),
                        "members=[\"127.0.0.1:" + FreePorts.reserve(10) + "\"]",
                        "venue-url=http://127.0.0.1:" + venuePort,
                        "http-port=" + statusPort,
                        "key-refresh=200ms",
                        "vault.address=" + vault.address(),
                        "vault.token=" + VaultServer.ROOT_TOKEN,
                        "vault.namespace=",
                        "vault.ca-file=",
                        "vault.timeout=60s",
                        "accounts=[" + account.formatted(0, "BINANCE_SPOT") + "," + account.formatted(1, "BINANCE_USDM")
                                + "," + account.formatted(2, "OKX_SPOT") + "]"));
    }

    private FutureTask<Boolean> run(Callable<WorkLoop.Worker> opener) {
        final FutureTask<Boolean> task = new FutureTask<>(() -> {
            try (WorkLoop.Worker worker = opener.call()) {
                final IdleStrategy idle = worker.idle();
                while (running.get()) {
                    idle.idle(worker.poll());
                }
            }
            return true;
        });
        Thread.ofPlatform().daemon().start(task);
        return task;
    }

    private String page(String name) throws IOException {
        try (InputStream in = URI.create("http://127.0.0.1:" + statusPort + "/" + name)
                .toURL()
                .openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (ConnectException _) {
            return ""; // the gateway is still starting
        }
    }

    private static String files(Path directory) throws IOException {
        final StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                text.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        assertThat(text.indexOf("\"apiKey\":\"hidden\""))
                .as("a request in the wire journal")
                .isPositive();
        return text.toString();
    }
}
