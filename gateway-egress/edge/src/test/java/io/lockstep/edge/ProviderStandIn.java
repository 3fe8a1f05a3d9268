package io.lockstep.edge;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.lockstep.edge.model.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An identity provider after OpenID Connect Core 1.0, Discovery 1.0 and RFC 7636. It uses only the JDK, so that it checks the edge's
 * library too. Its authorization endpoint signs the user in without a page.
 */
final class ProviderStandIn implements AutoCloseable {
    static final String CLIENT = "lockstep";
    static final String SECRET = "s3cret: +/%";

    /** The next ID token's claims. They override the standard ones. */
    volatile Map<String, Object> claims = Map.of();

    volatile Map<String, Object> userInfo = Map.of();
    volatile String algorithm = "RS256";
    volatile KeyPair publishedKey = newKey();
    volatile KeyPair signingKey = publishedKey;
    volatile String clientAuthentication = "client_secret_basic";
    volatile boolean deniesAccess;

    private final HttpServer server;
    private final Map<String, Map<String, String>> requestsByCode = new ConcurrentHashMap<>();

    ProviderStandIn() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/realms/desk/.well-known/openid-configuration", exchange -> respond(exchange, 200, metadata()));
        server.createContext("/authorize", this::authorize);
        server.createContext("/token", this::token);
        server.createContext("/keys", exchange -> respond(exchange, 200, Map.of("keys", List.of(jwk()))));
        server.createContext("/userinfo", exchange -> {
            final Map<String, Object> all = new HashMap<>(Map.of("sub", String.valueOf(claims.get("sub"))));
            all.putAll(userInfo);
            respond(
                    exchange,
                    "Bearer access".equals(exchange.getRequestHeaders().getFirst("Authorization")) ? 200 : 401,
                    all);
        });
        server.start();
    }

    static KeyPair newKey() {
        try {
            final KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2_048);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private String url(String path) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    String issuer() {
        return url("/realms/desk");
    }

    private Map<String, Object> metadata() {
        return Map.of(
                "issuer", issuer(),
                "authorization_endpoint", url("/authorize"),
                "token_endpoint", url("/token"),
                "userinfo_endpoint", url("/userinfo"),
                "jwks_uri", url("/keys"),
                "response_types_supported", List.of("code"),
                "subject_types_supported", List.of("public"),
                "id_token_signing_alg_values_supported", List.of("RS256"),
                "token_endpoint_auth_methods_supported", List.of(clientAuthentication));
    }

    private Map<String, String> jwk() {
        final byte[] modulus =
                ((RSAPublicKey) publishedKey.getPublic()).getModulus().toByteArray();
        return Map.of(
                "kty", "RSA", "kid", "1", "e", "AQAB", "n", base64(Arrays.copyOfRange(modulus, 1, modulus.length)));
    }

    private void authorize(HttpExchange exchange) throws IOException {
        final Map<String, String> request = form(exchange.getRequestURI().getRawQuery());
        final boolean isValid = "code".equals(request.get("response_type"))
                && CLIENT.equals(request.get("client_id"))
                && "S256".equals(request.get("code_challenge_method"))
                && List.of(request.getOrDefault("scope", "").split(" ")).contains("openid");
        final String code = UUID.randomUUID().toString();
        requestsByCode.put(code, request);
        final String result = deniesAccess ? "error=access_denied&error_description=%3Cb%3Eno" : "code=" + code;
        exchange.getResponseHeaders()
                .set(
                        "Location",
                        request.get("redirect_uri") + "?" + result + "&session_state=1&state=" + request.get("state"));
        respond(exchange, isValid ? 302 : 400, Map.of());
    }

    private void token(HttpExchange exchange) throws IOException {
        final Map<String, String> body =
                form(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        final Map<String, String> request = requestsByCode.remove(body.getOrDefault("code", ""));
        try {
            final String challenge = base64(MessageDigest.getInstance("SHA-256")
                    .digest(body.getOrDefault("code_verifier", "").getBytes(StandardCharsets.US_ASCII)));
            if (!isClient(exchange, body)) {
                respond(exchange, 401, Map.of("error", "invalid_client"));
            } else if (request == null
                    || !challenge.equals(request.get("code_challenge"))
                    || !body.getOrDefault("redirect_uri", "").equals(request.get("redirect_uri"))) {
                respond(exchange, 400, Map.of("error", "invalid_grant"));
            } else {
                final String idToken = idToken(request.getOrDefault("nonce", ""));
                respond(exchange, 200, Map.of("access_token", "access", "token_type", "Bearer", "id_token", idToken));
            }
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private boolean isClient(HttpExchange exchange, Map<String, String> body) {
        final String header = exchange.getRequestHeaders().getFirst("Authorization");
        return switch (clientAuthentication) {
            case "none" -> header == null && CLIENT.equals(body.get("client_id"));
            case "client_secret_post" ->
                CLIENT.equals(body.get("client_id")) && SECRET.equals(body.get("client_secret"));
            default ->
                header != null
                        && URLDecoder.decode(
                                        new String(
                                                Base64.getDecoder().decode(header.substring("Basic ".length())),
                                                StandardCharsets.UTF_8),
                                        StandardCharsets.UTF_8)
                                .equals(CLIENT + ":" + SECRET);
        };
    }

    private String idToken(String nonce) throws GeneralSecurityException {
        final long now = Instant.now().getEpochSecond();
        final Map<String, Object> all =
                new HashMap<>(Map.of("iss", issuer(), "aud", CLIENT, "iat", now, "exp", now + 300, "nonce", nonce));
        all.putAll(claims);
        final String content = base64(Json.bytes(Map.of("alg", algorithm, "kid", "1"))) + "." + base64(Json.bytes(all));
        final Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(signingKey.getPrivate());
        signature.update(content.getBytes(StandardCharsets.US_ASCII));
        return content + "." + (algorithm.equals("none") ? "" : base64(signature.sign()));
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static Map<String, String> form(String text) {
        return Stream.of(text.split("&"))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], StandardCharsets.UTF_8)));
    }

    private static void respond(HttpExchange exchange, int status, Object json) throws IOException {
        try (exchange) {
            final byte[] body = Json.bytes(json);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
