package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.lockstep.edge.api.Route;
import io.lockstep.edge.http.Request;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.people.Tokens;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.RSAPublicKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** JWTs, and the sessions and API keys of a users file in the released format. */
@Tag("slow")
final class AccessTokenTest {
    private static final String LEGACY_KEY = "old.secret";

    private Path people;
    private PlayCell cell;
    private Edge edge;
    private Browser operator;
    private Browser program;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException, InterruptedException {
        people = Files.writeString(
                directory.resolve("people"),
                "person operator OPERATOR,RISK,TRADER operator -\n"
                        + "key old operator CLUSTER,HALT,READ,RISK,STRATEGIES,TRADE " + Tokens.digest("secret") + "\n"
                        + "session " + Tokens.digest("cookie") + " operator\n");
        cell = new PlayCell(1_700_000_000_000_000_000L, 1);
        start();
    }

    private void start() throws IOException, InterruptedException {
        edge = PlayMain.edge(cell, PlayMain.config(0, Path.of("none"), people, IdentitySettings.DEFAULT));
        operator = new Browser(edge.linkFor("operator"));
        program = new Browser(edge.address());
    }

    @AfterEach
    void close() {
        operator.close();
        program.close();
        edge.close();
    }

    private HttpResponse<String> send(String bearer, String method, String path, String body)
            throws IOException, InterruptedException {
        return program.send(method, path, body.replace('\'', '"'), "Authorization", "Bearer " + bearer);
    }

    private int read(String bearer) throws IOException, InterruptedException {
        return send(bearer, "GET", "/v1/positions", "").statusCode();
    }

    private String token(String bearer, String body) throws IOException, InterruptedException {
        return Browser.fields(send(bearer, "POST", "/v1/tokens", body).body()).getOrDefault("token", "");
    }

    private String newKey() throws IOException, InterruptedException {
        final String body = "{\"name\": \"new\", \"rights\": \"read,trade,halt,risk,strategies,cluster\"}";
        return Browser.fields(operator.send("POST", "/v1/keys", body).body()).getOrDefault("key", "");
    }

    private static byte[] decode(String text) {
        return Base64.getUrlDecoder().decode(text);
    }

    /** Verifies with the JDK alone, as a service that does not share the edge's library would. */
    @Test
    void shouldSignTokensWithThePublishedKey() throws IOException, InterruptedException, GeneralSecurityException {
        final String[] parts = token(newKey(), "{'rights': 'read,halt', 'audience': 'reports'}")
                .split("\\.", -1);
        final JsonNode key = Json.MAPPER
                .readTree(program.get("/.well-known/jwks.json").body())
                .at("/keys/0");
        assertThat(key.fieldNames()).toIterable().containsExactlyInAnyOrder("kty", "e", "n", "use", "kid", "alg");
        assertThat(Json.MAPPER.readTree(decode(parts[0])).get("kid")).isEqualTo(key.get("kid"));
        final Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initVerify(KeyFactory.getInstance("RSA")
                .generatePublic(new RSAPublicKeySpec(
                        new BigInteger(1, decode(key.get("n").asText())),
                        new BigInteger(1, decode(key.get("e").asText())))));
        signature.update((parts[0] + "." + parts[1]).getBytes(StandardCharsets.US_ASCII));
        assertThat(signature.verify(decode(parts[2]))).isTrue();

        final JsonNode claims = Json.MAPPER.readTree(decode(parts[1]));
        assertThat(List.of("iss", "sub", "aud", "scope"))
                .map(name -> claims.get(name).asText())
                .containsExactly(edge.address().replaceFirst("/$", ""), "operator", "reports", "halt read");
        assertThat(claims.get("exp").asLong() - claims.get("iat").asLong()).isEqualTo(900);
        assertThat(read(String.join(".", parts)))
                .as("a token for another service")
                .isEqualTo(401);
    }

    @Test
    void shouldLimitATokenToItsRightsAndToTheLifeOfItsIssuer() throws IOException, InterruptedException {
        final String key = newKey();
        final String token = token(key, "{'rights': 'read'}");
        final String ofSession =
                Browser.fields(operator.send("POST", "/v1/tokens", "").body()).getOrDefault("token", "");
        assertThat(send(token, "POST", "/v1/halts", "{}").body()).contains("the access token has only [read]");
        assertThat(send(token, "POST", "/v1/tokens", "").body()).contains("cannot renew itself");
        assertThat(send(ofSession, "POST", "/v1/keys", "{}").statusCode()).isEqualTo(403);
        assertThat(send(key, "POST", "/v1/tokens", "{'rights': 'people'}").body())
                .contains("not one of your rights");
        final String unsigned = "eyJhbGciOiJub25lIn0." + token.split("\\.", -1)[1] + ".";
        assertThat(List.of(read(token), read(ofSession), read(unsigned))).containsExactly(200, 200, 401);
        operator.send("DELETE", "/v1/session", "");
        assertThat(read(ofSession)).isEqualTo(401);

        close();
        start();
        assertThat(read(token)).as("after a restart").isEqualTo(200);
        operator.send("DELETE", "/v1/keys/new", "");
        newKey();
        assertThat(send(token, "GET", "/v1/session", "").body()).contains("expired, revoked", "POST /v1/tokens");
    }

    @Test
    void shouldRecogniseARetryWithARenewedToken() throws IOException, InterruptedException {
        final String key = newKey();
        final List<Boolean> replayed = new ArrayList<>();
        for (final String bearer : List.of(token(key, ""), token(key, ""), key)) {
            replayed.add(
                    program.send("POST", "/v1/halts", "{}", "Authorization", "Bearer " + bearer, "Idempotency-Key", "k")
                            .headers()
                            .firstValue("Idempotent-Replayed")
                            .isPresent());
        }
        assertThat(replayed).containsExactly(false, true, true);
    }

    @Test
    void shouldKeepAReleasedKeyToTheCommandsOfItsRelease() throws IOException, InterruptedException {
        final String key = newKey(); // saves the file again
        close();
        start();
        final String cookie = Request.cookie(URI.create(edge.address()).getPort()) + "=cookie";
        assertThat(new Browser(edge.address())
                        .send("GET", "/v1/session", "", "Cookie", cookie)
                        .statusCode())
                .isEqualTo(200);
        assertThat(allowedWrites(LEGACY_KEY))
                .containsExactlyInAnyOrderElementsOf(allowedWrites(token(LEGACY_KEY, "")))
                .containsExactlyInAnyOrder(
                        "POST /v1/order-checks",
                        "POST /v1/orders",
                        "PATCH /v1/orders/{order}",
                        "DELETE /v1/orders/{order}",
                        "POST /v1/cancellations",
                        "POST /v1/halts",
                        "PUT /v1/limits",
                        "PUT /v1/trading-states",
                        "PUT /v1/changes/{change}",
                        "POST /v1/strategies/{strategy}/commands",
                        "PUT /v1/strategies/{strategy}/parameters/{parameter}",
                        "POST /v1/demo/second-person",
                        "POST /v1/demo/kills");
        assertThat(allowedWrites(key))
                .contains("PUT /v1/behaviour-level", "POST /v1/corrections", "POST /v1/strategies");
        assertThat(send(LEGACY_KEY, "PUT", "/v1/behaviour-level", "{}").body())
                .contains(
                        "the API key old was created before the right \\\"cluster\\\" included PUT /v1/behaviour-level");
        assertThat(read(LEGACY_KEY)).isEqualTo(200);
    }

    /** The body has an unknown field, so nothing is executed. */
    private List<String> allowedWrites(String bearer) throws IOException, InterruptedException {
        final List<String> allowed = new ArrayList<>();
        for (final Route route : edge.api().routes()) {
            final boolean isWrite = route.scope() != null
                    && !route.method().equals("GET")
                    && !route.path().equals("/v1/tokens");
            if (isWrite
                    && send(bearer, route.method(), route.path().replaceAll("\\{[a-z]+}", "0"), "{'nothing': 1}")
                                    .statusCode()
                            != 403) {
                allowed.add(route.method() + " " + route.path());
            }
        }
        return allowed;
    }

    @Test
    void shouldRefuseADamagedSigningKey() throws IOException, InterruptedException {
        token(LEGACY_KEY, "");
        Files.writeString(people.resolveSibling("people-signing-key.json"), "{\"d\": \"private-part");
        assertThatThrownBy(this::start).hasMessageContaining("delete it").hasMessageNotContaining("private-part");
    }
}
