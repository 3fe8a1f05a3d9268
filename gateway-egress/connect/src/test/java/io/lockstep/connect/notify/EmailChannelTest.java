package io.lockstep.connect.notify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.lockstep.events.alerts.Notification;
import io.lockstep.services.MailpitServer;
import io.lockstep.services.Programs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Email through a real SMTP server. */
@Tag("slow")
final class EmailChannelTest {
    @TempDir
    private static Path directory;

    /** Creates a certificate for 127.0.0.1, and its key. */
    @BeforeAll
    static void createCertificate() throws IOException, GeneralSecurityException {
        final Path store = directory.resolve("store.p12");
        final List<String> keytool = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-keystore", store.toString()));
        keytool.addAll(
                List.of("-genkeypair -storepass secret -alias smtp -keyalg EC -dname CN=smtp -ext san=ip:127.0.0.1"
                        .split(" ")));
        Programs.run(keytool, "");
        final KeyStore keys = KeyStore.getInstance(store.toFile(), "secret".toCharArray());
        writePem("CERTIFICATE", keys.getCertificate("smtp").getEncoded());
        writePem("PRIVATE KEY", keys.getKey("smtp", "secret".toCharArray()).getEncoded());
        Files.writeString(directory.resolve("users"), "lockstep:correct-password\n");
    }

    private static void writePem(String type, byte[] bytes) throws IOException {
        final String base64 = Base64.getMimeEncoder().encodeToString(bytes);
        Files.writeString(
                directory.resolve(type), "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(type, base64, type));
    }

    private static void send(MailpitServer server, Notification notification, String... more) throws Exception {
        send(server.port(), notification, more);
    }

    private static void send(int port, Notification notification, String... more) throws Exception {
        Samples.send(settings(port, more), notification);
    }

    private static void check(MailpitServer server, String... more) throws Exception {
        settings(server.port(), more).destinations().getFirst().check();
    }

    private static NotifySettings settings(int port, String... more) throws Exception {
        final List<String> settings = Stream.concat(
                        Stream.of(
                                "host=127.0.0.1",
                                "port=" + port,
                                "from=Händler <cell@example.com>",
                                "to=ops@example.com"),
                        Stream.of(more))
                .map(each -> "notify.email." + each)
                .toList();
        return Samples.settings(settings);
    }

    private static JsonNode messages(MailpitServer server) throws IOException {
        return StateFile.JSON.readTree(server.get("/api/v1/messages")).get("messages");
    }

    @Test
    void shouldSendEachRecipientAMessageWithAStableIdAndNoInjectedHeader() throws Exception {
        try (MailpitServer server = new MailpitServer()) {
            server.start();
            final Notification halt = Samples.halt("币安 halted\r\nBcc: other@example.com");
            send(server, halt, "security=none", "to=ops@example.com, risk@example.com");

            assertThat(messages(server)).hasSize(2).allSatisfy(mail -> {
                assertThat(mail.get("Subject").asText())
                        .isEqualTo("[lockstep] CRITICAL: 币安 halted  Bcc: other@example.com");
                assertThat(mail.get("MessageID").asText()).isEqualTo(halt.id() + "@example.com");
                assertThat(mail.at("/From/Name").asText()).isEqualTo("Händler");
                assertThat(mail.get("Snippet").asText()).startsWith("Details.");
            });
            assertThat(messages(server).findValuesAsText("Address"))
                    .containsOnly("cell@example.com", "ops@example.com", "risk@example.com");
            assertThatThrownBy(() -> send(server, halt)).hasMessageContaining("STARTTLS is required");
            server.kill();
            assertThatThrownBy(() -> send(server, halt)).hasMessageContaining("SMTP server 127.0.0.1:" + server.port());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"starttls", "tls"})
    void shouldVerifyTheServerAndAuthenticate(String security) throws Exception {
        try (MailpitServer server = new MailpitServer(
                "--smtp-tls-cert=" + directory.resolve("CERTIFICATE"),
                "--smtp-tls-key=" + directory.resolve("PRIVATE KEY"),
                "--smtp-auth-file=" + directory.resolve("users"),
                "--smtp-require-" + security)) {
            server.start();
            final Notification halt = Samples.halt("halted");
            final String mode = "security=" + security;
            final String trust = "certificates=" + directory.resolve("CERTIFICATE");
            final String password = "password=correct-password";

            assertThatThrownBy(() -> send(server, halt, mode, "user=lockstep", password))
                    .hasMessageContaining("certification path");
            assertThatThrownBy(() -> send(server, halt, mode, trust, "user=lockstep", password, "host=localhost"))
                    .hasMessageContaining("matching localhost");
            assertThatThrownBy(() -> send(server, halt, mode, trust, "user=lockstep", "password=hunter2"))
                    .hasMessageContaining("535")
                    .hasMessageNotContaining("hunter2");
            assertThatThrownBy(() -> check(server, mode, "user=lockstep", password))
                    .hasMessageContaining("certification path");
            check(server, mode, trust, "user=lockstep", password);
            send(server, halt, mode, trust, "user=lockstep", password);
            assertThat(messages(server)).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"'', grant_type=client_credentials", "long-lived, refresh_token=long-lived"})
    void shouldLogInWithAnOAuthToken(String refreshToken, String grant) throws Exception {
        final List<String> form = new CopyOnWriteArrayList<>();
        final HttpServer provider =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/token", exchange -> {
                    try (exchange) {
                        form.addAll(List.of(new String(exchange.getRequestBody().readAllBytes(), UTF_8).split("&")));
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody()
                                .write("{\"access_token\":\"access\",\"expires_in\":3599}".getBytes(UTF_8));
                    }
                });
        provider.start();
        try (ServerSocket smtp = listenWithTls()) {
            final FutureTask<String> login = new FutureTask<>(() -> receiveWithXoauth2(smtp));
            Thread.startVirtualThread(login);
            send(
                    smtp.getLocalPort(),
                    Samples.halt("halted"),
                    "security=tls",
                    "certificates=" + directory.resolve("CERTIFICATE"),
                    "user=cell@example.com",
                    "oauth-token-url=http://127.0.0.1:" + provider.getAddress().getPort() + "/token",
                    "oauth-client-id=app",
                    "oauth-client-secret=a&b",
                    "oauth-scope=mail",
                    "oauth-refresh-token=" + refreshToken);
            assertThat(login.get(1, TimeUnit.MINUTES)).isEqualTo("user=cell@example.com\1auth=Bearer access\1\1");
            assertThat(form).contains(grant, "client_id=app", "client_secret=a%26b", "scope=mail");
        } finally {
            provider.stop(0);
        }
    }

    private static ServerSocket listenWithTls() throws IOException, GeneralSecurityException {
        final KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(
                KeyStore.getInstance(directory.resolve("store.p12").toFile(), "secret".toCharArray()),
                "secret".toCharArray());
        final SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        return tls.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    /** Receives one message and returns the decoded login. Mailpit lacks this mechanism. */
    private static String receiveWithXoauth2(ServerSocket server) throws IOException {
        try (Socket client = server.accept()) {
            final BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
            final List<String> commands = new ArrayList<>();
            for (final String reply : List.of(
                    "220 smtp",
                    "250-smtp\r\n250 AUTH LOGIN XOAUTH2",
                    "235 ok",
                    "250 ok",
                    "250 ok",
                    "354 data",
                    "250 ok")) {
                client.getOutputStream().write((reply + "\r\n").getBytes(UTF_8));
                commands.add(
                        reply.startsWith("354")
                                ? in.lines().filter("."::equals).findFirst().orElseThrow()
                                : in.readLine());
            }
            return new String(Base64.getDecoder().decode(commands.get(1).replace("AUTH XOAUTH2 ", "")), UTF_8);
        }
    }
}
