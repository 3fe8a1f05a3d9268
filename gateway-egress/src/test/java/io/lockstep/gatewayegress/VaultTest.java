package io.lockstep.gatewayegress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.lockstep.process.deployment.ConfigFiles;
import io.lockstep.process.secrets.PrincipalsSource;
import io.lockstep.process.secrets.Secret;
import io.lockstep.process.secrets.Secrets;
import io.lockstep.services.Await;
import io.lockstep.services.VaultServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Reads secrets from a real Vault. Only Kubernetes' token review is a stand-in. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
final class VaultTest {
    private static final String KEY = "vault:secret/venue#key";

    private VaultServer vault;

    @BeforeAll
    void start() throws Exception {
        vault = new VaultServer();
        vault.start();
        vault.post("secret/data/venue", """
                {"data": {"key": "s3cret ä\\n", "empty": "", "number": 7,
                          "principals": "# comment\\nfeed FEED 00112233445566778899aabbccddeeff"}}""");
        vault.post("secret/data/other", "{\"data\":{\"key\":\"hidden\"}}");
        vault.post("sys/policies/acl/venue", """
                {"policy": "path \\"secret/data/venue\\" { capabilities = [\\"read\\"] }"}""");
    }

    @AfterAll
    void stop() {
        CloseHelper.close(vault);
    }

    private Secrets secrets(String... settings) {
        return Secrets.of(config(settings));
    }

    private Config config(String... settings) {
        final List<String> all = new ArrayList<>(List.of(
                "vault.address=" + vault.address() + "/",
                "vault.namespace=",
                "vault.ca-file=",
                "vault.timeout=60s",
                "vault.token=" + VaultServer.ROOT_TOKEN));
        all.addAll(List.of(settings));
        return ConfigFiles.load("gateway", null, all);
    }

    private Config post(String path, String json) throws Exception {
        return ConfigFactory.parseString(vault.post(path, json));
    }

    @Test
    void shouldReadFieldsAndPrincipals() throws IOException {
        assertThat(secrets().value(KEY).read()).isEqualTo("s3cret ä");
        assertThat(secrets().file("vault:secret/data/venue#key").read()).isEqualTo("s3cret ä");

        final Config config = config("principals=vault:secret/venue#principals");
        assertThat(PrincipalsSource.of(config, Secrets.of(config)).read().names())
                .containsExactly("feed");
    }

    @Test
    void shouldNameTheCauseOfEachFailure() {
        final Secrets secrets = secrets();
        assertThatThrownBy(secrets.value("vault:secret/venue#kee")::read)
                .hasMessageContaining("[empty, key, number, principals]")
                .hasMessageNotContaining("s3cret");
        assertThatThrownBy(secrets.value("vault:secret/venue#empty")::read).hasMessageEndingWith("is empty");
        assertThatThrownBy(secrets.value("vault:secret/venue#number")::read).hasMessageContaining("must be a string");
        assertThatThrownBy(secrets.value("vault:secret/none#key")::read).hasMessageContaining("does not exist");
        assertThatThrownBy(secrets("vault.token=wrong-token").value(KEY)::read)
                .hasMessageContaining("permission denied")
                .hasMessageNotContaining("wrong-token");
        assertThatThrownBy(secrets("vault.token=two\nlines").value(KEY)::read)
                .hasMessageContaining("one word")
                .hasMessageNotContaining("lines");
    }

    @Test
    void shouldRenewAToken() throws Exception {
        final String token = post("auth/token/create", "{\"policies\":[\"venue\"],\"ttl\":\"12s\"}")
                .getString("auth.client_token");
        final Secrets secrets = secrets("vault.token=" + token);

        assertThat(secrets.value(KEY).read()).isEqualTo("s3cret ä");
        assertThatThrownBy(secrets.value("vault:secret/other#key")::read)
                .hasMessageContaining("its policy may read secret/data/other");
        Await.until(
                "a renewal",
                () -> post("auth/token/lookup", "{\"token\":\"" + token + "\"}").hasPath("data.last_renewal_time"));
    }

    @Test
    void shouldLogInWithAppRoleAgainAfterARevocation() throws Exception {
        vault.post("sys/auth/approle", "{\"type\":\"approle\"}");
        vault.post("auth/approle/role/gateway", "{\"token_policies\":[\"venue\"],\"role_id\":\"gateway\"}");
        final String secretId =
                post("auth/approle/role/gateway/secret-id", "{}").getString("data.secret_id");
        final String[] login = {
            "vault.auth=approle", "vault.approle.role-id=gateway", "vault.approle.secret-id=" + secretId
        };
        final Secret key = secrets(login).value(KEY);

        assertThat(key.read()).isEqualTo("s3cret ä");
        vault.post("sys/leases/revoke-prefix/auth/approle/login", "{\"sync\":true}");
        assertThat(key.read()).isEqualTo("s3cret ä");

        login[2] = "vault.approle.secret-id=wrong-id";
        assertThatThrownBy(secrets(login).value(KEY)::read)
                .hasMessageContaining("the login at auth/approle failed")
                .hasMessageNotContaining("wrong-id");
    }

    @Test
    void shouldLogInWithAServiceAccountToken(@TempDir Path folder) throws Exception {
        final HttpServer kubernetes = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        kubernetes.createContext("/apis/authentication.k8s.io/v1/tokenreviews", exchange -> {
            final byte[] review = """
                    {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenReview", "status": {"authenticated": true,
                     "user": {"username": "system:serviceaccount:trading:gateway", "uid": "1"}}}""".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(201, review.length);
            exchange.getResponseBody().write(review);
            exchange.close();
        });
        kubernetes.start();
        try {
            vault.post("sys/auth/kubernetes", "{\"type\":\"kubernetes\"}");
            vault.post(
                    "auth/kubernetes/config",
                    "{\"disable_local_ca_jwt\":true,\"kubernetes_host\":\"http://127.0.0.1:%d\"}"
                            .formatted(kubernetes.getAddress().getPort()));
            vault.post("auth/kubernetes/role/gateway", """
                    {"bound_service_account_names": "gateway", "bound_service_account_namespaces": "trading",
                     "token_policies": "venue"}""");
            final Path token = Files.writeString(folder.resolve("token"), serviceAccountToken());

            assertThat(secrets(
                                    "vault.auth=kubernetes",
                                    "vault.kubernetes.role=gateway",
                                    "vault.kubernetes.token-file=" + token)
                            .value(KEY)
                            .read())
                    .isEqualTo("s3cret ä");
        } finally {
            kubernetes.stop(0);
        }
    }

    /** Vault leaves the signature to the token review. */
    private static String serviceAccountToken() {
        final String claims = """
                {"iss": "kubernetes/serviceaccount", "sub": "system:serviceaccount:trading:gateway", "exp": 9999999999,
                 "iat": 1, "nbf": 1,
                 "kubernetes.io": {"namespace": "trading", "serviceaccount": {"name": "gateway", "uid": "1"}}}""";
        return String.join(".", base64("{\"alg\":\"RS256\"}"), base64(claims), base64("signature")) + "\n";
    }

    private static String base64(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
