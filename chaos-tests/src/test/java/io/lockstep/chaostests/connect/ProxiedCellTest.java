package io.lockstep.chaostests.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import io.lockstep.cell.ChildProcess;
import io.lockstep.cli.LockstepMain;
import io.lockstep.codecs.FreePorts;
import io.lockstep.codecs.Principals;
import io.lockstep.process.net.HttpClients;
import io.lockstep.services.Await;
import io.lockstep.services.MailpitServer;
import io.lockstep.services.NginxServer;
import io.lockstep.services.PostgresServer;
import io.lockstep.services.Server;
import io.lockstep.services.TestAuthority;
import io.lockstep.services.TinyproxyServer;
import io.lockstep.services.ValkeyServer;
import io.lockstep.services.VaultServer;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cell whose only route to other servers is a real proxy, configured by environment variables alone. All servers have certificates of a
 * private authority. nginx terminates TLS for Vault and the paper venue, and stands in for the other HTTP services.
 */
@Tag("slow")
@Tag("long")
@SuppressWarnings("NullAway.Init")
final class ProxiedCellTest {
    @TempDir
    private Path directory;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private TestAuthority authority;
    private NginxServer nginx;

    private String environment;

    private int edgePort;

    private <T extends Server> T started(T server) throws IOException {
        opened.add(server);
        server.start();
        return server;
    }

    private String url(String host) {
        return "https://" + host + ".lockstep.test:" + nginx.port();
    }

    @BeforeEach
    void startServers() throws Exception {
        final int base = FreePorts.find(IntStream.rangeClosed(0, 130).toArray());
        final int venuePort = base + 100;
        edgePort = base + 130;
        authority = TestAuthority.create(directory);
        final VaultServer vault = started(new VaultServer());
        final MailpitServer mail = started(
                new MailpitServer("--smtp-tls-cert=" + authority.certificate(), "--smtp-tls-key=" + authority.key()));
        nginx = new NginxServer(authority);
        opened.add(nginx);
        nginx.start(Map.of(
                "venue.*",
                NginxServer.proxyTo(venuePort),
                "vault.*",
                NginxServer.proxyTo(vault.port()),
                "web.*",
                "root \"" + directory.resolve("web") + "\"; default_type application/json; error_page 405 =200 $uri;"));
        vault.post("secret/data/alerts", "{\"data\":{\"slack\":\"" + url("web") + "/slack\"}}");
        final TinyproxyServer proxy = started(new TinyproxyServer(Stream.of("venue", "vault", "web", "mail")
                .map(host -> host + ".lockstep.test")
                .toList()));
        environment = "export " + String.join(" ", proxy.clientEnvironment(authority)) + " VAULT_ADDR=" + url("vault")
                + " VAULT_TOKEN=" + VaultServer.ROOT_TOKEN + "\n";
        final List<String> launcher = ChildProcess.command(
                ChildProcess.jvmArguments(
                        List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Dlockstep.config=lockstep.conf")),
                LockstepMain.class.getName(),
                List.of());
        environment += "cd '%s'; export HOME=$PWD; lockstep() { exec '%s' \"$@\"; }%n"
                .formatted(directory, String.join("' '", launcher));
        describeCell(base, venuePort, mail);
    }

    private void describeCell(int base, int venuePort, MailpitServer mail) throws IOException {
        Principals.create(
                directory.resolve("principals"),
                List.of("member-0", "gateway-1", "feed-1", "operator", "operator-2", "reader"));
        Files.writeString(directory.resolve("lockstep.conf"), """
            deployment { members = ["127.0.0.1:%1$d"], gateways { 1 = "127.0.0.1:%2$d" }, feeds { 1 = "127.0.0.1:%3$d" } }
            deployment { paper-venue = "127.0.0.1:%4$d", edge = "127.0.0.1:%5$d", secrets = "file:"${HOME}"/principals" }
            node.idle = sleep
            cell.strategies = []
            operator.timeout = 60s
            gateway.venue-url = "%6$s"
            feed.source = "%6$s"
            edge.oidc { issuer = "%7$s", client-id = edge, roles = [{ claim = sub, value = tina, roles = [viewer] }] }
            connect.notify.slack.url = "vault:secret/alerts#slack"
            connect.notify.email { host = "mail.lockstep.test", port = %8$d, from = "cell@example.com", to = ["ops@example.com"] }
            """.formatted(
                        base, base + 110, base + 101, venuePort, edgePort, url("venue"), url("web"), mail.port()));
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(opened.reversed());
    }

    private Path published(String name) throws IOException {
        final Path file = directory.resolve("web").resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        return file;
    }

    private String run(String command, int exitCode) throws IOException, InterruptedException {
        final Path log = directory.resolve("command-" + opened.size());
        final Process process = start(command, log);
        assertThat(process.waitFor(3, TimeUnit.MINUTES)).as(command).isTrue();
        assertThat(process.exitValue())
                .as("%s%n%s", command, Files.readString(log))
                .isEqualTo(exitCode);
        return Files.readString(log);
    }

    private Process start(String command, Path log) throws IOException {
        final Process process = new ProcessBuilder("bash", "-ec", environment + command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        opened.add(() -> {
            final List<ProcessHandle> children = process.descendants().toList();
            process.destroy();
            process.waitFor(1, TimeUnit.MINUTES);
            process.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
            System.out.println(Files.readString(log));
        });
        return process;
    }

    @Test
    void shouldNotifyWithASecretFromVault() throws Exception {
        Files.writeString(published("slack"), "ok");
        assertThat(run("lockstep notify test --set vault.timeout=60s", 0)).contains("ok      slack", "ok      email");
        assertThat(run("NO_PROXY=.lockstep.test lockstep notify test", 1))
                .contains("FAILED  slack", "FAILED  email", "UnknownHost");
        assertThat(run("SSL_CERT_FILE= lockstep notify test", 1))
                .contains("FAILED  slack", "FAILED  email", "certification path")
                .doesNotContain("proxy-password");
    }

    @Test
    void shouldDownloadHistory() throws Exception {
        Files.writeString(published("api/v3/time"), "{\"serverTime\":" + System.currentTimeMillis() + "}");

        final Path zip = published("data/spot/monthly/klines/BTCUSDT/1d/BTCUSDT-1d-2024-01.zip");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
            out.putNextEntry(new ZipEntry("BTCUSDT-1d-2024-01.csv"));
            out.write("1704067200000,100,110,90,105,10,1704153599999,1000,5,5,500,0\n".getBytes(UTF_8));
        }
        Files.writeString(
                Path.of(zip + ".CHECKSUM"),
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(zip))));
        assertThat(run(
                        "lockstep data download --venue binance --symbols BTCUSDT --interval 1d --from 2024-01-01 --to 2024-01-02 --json"
                                + " --set binance-archive=" + url("web") + " --set live.binance.spot-rest="
                                + url("web"),
                        0))
                .containsPattern("\"rowsAdded\" ?: ?1");
    }

    @Test
    void shouldTradeSignInAndCopyTheFill() throws Exception {
        final PostgresServer postgres = new PostgresServer();
        postgres.enableTls(authority);
        started(postgres);
        final int redisPort = Server.freePort();
        started(new ValkeyServer(
                "--tls-port",
                Integer.toString(redisPort),
                "--tls-cert-file",
                authority.certificate().toString(),
                "--tls-key-file",
                authority.key().toString(),
                "--tls-auth-clients",
                "no"));
        start("lockstep up", directory.resolve("up.log"));
        run("lockstep status --wait 150s", 0);
        run("lockstep command submit --shard BTCUSDT.spot#0 BUY 0.001 --type MARKET", 0);
        signIn();
        assertThat(nginx.directory().resolve("access.log")).content().contains("/api/v3/");

        final int statusPort = Server.freePort();
        start(
                "lockstep connect --set http-port=" + statusPort + " --set redis.url=rediss://127.0.0.1:" + redisPort
                        + " --set 'postgres.url=" + postgres.jdbcUrl() + "&sslmode=verify-full'",
                directory.resolve("connect.log"));
        run(
                "until psql -h 127.0.0.1 -U postgres -p " + postgres.port()
                        + " -tc 'TABLE lockstep.fills' | grep BUY; do ((SECONDS < 90)); sleep 1; done",
                0);
        try (HttpClient client = HttpClients.direct()) {
            Await.until(
                    "the Redis connector",
                    () -> get(client, statusPort, "/metrics")
                            .body()
                            .matches("(?s).*connector=\"redis\",state=\"ACTIVE\",?} 1.*"));
        }
    }

    private void signIn() throws Exception {
        final ECKey key = new ECKeyGenerator(Curve.P_256).generate();
        Files.writeString(published("keys"), new JWKSet(key).toString());
        Files.writeString(published(".well-known/openid-configuration"), """
                {"issuer": "%1$s", "authorization_endpoint": "%1$s/authorize", "token_endpoint": "%1$s/token",
                 "jwks_uri": "%1$s/keys", "subject_types_supported": ["public"]}
                """.formatted(url("web")));
        try (HttpClient browser =
                HttpClient.newBuilder().cookieHandler(new CookieManager()).build()) {
            final HttpResponse<String> redirect = get(browser, edgePort, "/oidc/sign-in");
            assertThat(redirect.statusCode()).as(redirect.body()).isEqualTo(303);
            final AuthenticationRequest request = AuthenticationRequest.parse(
                    URI.create(redirect.headers().firstValue("Location").orElseThrow()));
            final long now = Instant.now().getEpochSecond();
            final SignedJWT token = new SignedJWT(
                    new JWSHeader(JWSAlgorithm.ES256),
                    JWTClaimsSet.parse(Map.of(
                            "iss",
                            url("web"),
                            "aud",
                            "edge",
                            "sub",
                            "tina",
                            "iat",
                            now,
                            "exp",
                            now + 300,
                            "nonce",
                            request.getNonce().getValue())));
            token.sign(new ECDSASigner(key));
            Files.writeString(
                    published("token"),
                    "{\"access_token\":\"a\",\"token_type\":\"Bearer\",\"id_token\":\"" + token.serialize() + "\"}");

            assertThat(get(browser, edgePort, "/oidc/callback?code=1&state=" + request.getState())
                            .body())
                    .isEmpty();
            assertThat(get(browser, edgePort, "/v1/session").body()).contains("\"person\":\"tina\"");
        }
    }

    private static HttpResponse<String> get(HttpClient client, int port, String path)
            throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .timeout(Duration.ofMinutes(1))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
