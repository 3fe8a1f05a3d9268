package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.process.net.Trust;
import io.lockstep.process.secrets.Secret;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The edge's secret settings accept references. VaultTest covers reading from Vault. */
final class SecretSettingsTest {
    private static final String PASSWORD = "changeit";

    @Test
    void shouldAcceptEveryKindOfReference() {
        Map.of(
                        "file:/run/secrets/edge", Secret.InFile.class,
                        "env:EDGE_SECRET", Secret.InVariable.class,
                        "vault:secret/edge#key", Secret.InVault.class)
                .forEach((reference, kind) -> {
                    final EdgeConfig config = EdgeConfig.load(
                            null,
                            List.of(
                                    "vault.address=https://vault.example.com",
                                    "certificate=edge.pem",
                                    "certificate-key=" + reference,
                                    "oidc.issuer=https://id.example.com",
                                    "oidc.client-id=lockstep",
                                    "oidc.roles=[{claim = groups, value = staff, roles = [viewer]}]",
                                    "oidc.client-secret=" + reference));
                    assertThat(config.certificateKey()).isInstanceOf(kind);
                    assertThat(Objects.requireNonNull(config.identity().oidc()).clientSecret())
                            .isInstanceOf(kind);
                });
    }

    @Test
    void shouldServeTlsWithAReferencedKey(@TempDir Path directory) throws Exception {
        final KeyStore store = generateKeyPair(directory.resolve("edge.p12"));
        final Path certificate = writePem(
                directory.resolve("edge.pem"),
                "CERTIFICATE",
                store.getCertificate("edge").getEncoded());
        final Path key = writePem(
                directory.resolve("edge.key"),
                "PRIVATE KEY",
                store.getKey("edge", PASSWORD.toCharArray()).getEncoded());

        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
        assertServes(certificate, key.toString());
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        assertServes(certificate, "file:" + key);
        assertThatThrownBy(() -> assertServes(certificate, "env:UNSET_EDGE_KEY"))
                .hasMessageContaining("UNSET_EDGE_KEY is not set");
    }

    private static void assertServes(Path certificate, String key) throws IOException, InterruptedException {
        final EdgeConfig config = EdgeConfig.load(
                null,
                List.of(
                        "port=0",
                        "people=" + certificate.resolveSibling("people"),
                        "certificate=" + certificate,
                        "certificate-key=" + key));
        try (Edge edge = PlayMain.edge(new PlayCell(1_700_000_000_000_000_000L, 1), config);
                HttpClient http = HttpClient.newBuilder()
                        .sslContext(Trust.only(certificate).context())
                        .build()) {
            final HttpRequest request = HttpRequest.newBuilder(URI.create(edge.address() + "v1/sign-in-options"))
                    .timeout(Duration.ofMinutes(1))
                    .build();
            assertThat(request.uri()).hasScheme("https");
            assertThat(http.send(request, HttpResponse.BodyHandlers.discarding())
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    private static KeyStore generateKeyPair(Path file) throws Exception {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=edge", "-ext", "san=ip:127.0.0.1"));
        command.addAll(List.of("-alias", "edge", "-storepass", PASSWORD, "-keystore", file.toString()));
        final Process keytool = new ProcessBuilder(command).start();
        assertThat(keytool.waitFor(2, TimeUnit.MINUTES)).isTrue();
        return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    }

    private static Path writePem(Path file, String label, byte[] content) throws IOException {
        final String base64 = Base64.getMimeEncoder().encodeToString(content);
        return Files.writeString(file, "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n".formatted(label, base64));
    }
}
