package io.lockstep.clusternode.access;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.lockstep.codecs.Handshake;
import io.lockstep.codecs.Principals;
import io.lockstep.process.log.JarUpload;
import io.lockstep.strategies.StrategyFolder;
import io.lockstep.strategies.StrategyJarException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The member's side of a {@link JarUpload}. A jar is checked and stored only after its sender has proved the operator's role. */
public final class JarReceiver implements HttpHandler {
    private static final Logger LOG = LoggerFactory.getLogger(JarReceiver.class);
    private static final int MAX_CHALLENGES = 256;
    private static final int UNPROCESSABLE = 422;

    private final StrategyFolder folder;
    private final Supplier<Principals> principals;
    private final LongSupplier cellIdentity;
    private final SecureRandom random = new SecureRandom();
    /** Issued and not yet used, oldest first. Only the status server's thread uses it. */
    private final LinkedHashSet<String> challenges = new LinkedHashSet<>();

    public JarReceiver(StrategyFolder folder, Supplier<Principals> principals, LongSupplier cellIdentity) {
        this.folder = folder;
        this.principals = principals;
        this.cellIdentity = cellIdentity;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        switch (exchange.getRequestMethod()) {
            case "GET" -> respond(exchange, HttpURLConnection.HTTP_OK, newChallenge());
            case "PUT" -> {
                final Principals.Principal sender = authenticate(exchange.getRequestHeaders());
                // A slow upload must not block /health, which shares the server's thread.
                Thread.ofVirtual().name("jar-upload").start(() -> receive(exchange, sender));
            }
            default -> respond(exchange, HttpURLConnection.HTTP_BAD_METHOD, "use ./lockstep strategy deploy");
        }
    }

    private String newChallenge() {
        final byte[] bytes = new byte[Handshake.CHALLENGE_LENGTH];
        random.nextBytes(bytes);
        if (challenges.size() == MAX_CHALLENGES) {
            challenges.removeFirst();
        }
        challenges.add(HexFormat.of().formatHex(Handshake.challenge(bytes, cellIdentity.getAsLong())));
        return challenges.getLast();
    }

    private static String header(Headers headers, String name) {
        return Objects.requireNonNullElse(headers.getFirst(name), "");
    }

    private Principals.@Nullable Principal authenticate(Headers headers) {
        final String challenge = header(headers, JarUpload.CHALLENGE);
        if (!challenges.remove(challenge)) {
            return null;
        }
        final byte[] proof = header(headers, JarUpload.PROOF).getBytes(StandardCharsets.UTF_8);
        return principals.get().all().stream()
                .filter(each -> each.name().equals(header(headers, JarUpload.PRINCIPAL)))
                .filter(each -> MessageDigest.isEqual(
                        proof,
                        JarUpload.proof(each, challenge, header(headers, JarUpload.DIGEST))
                                .getBytes(StandardCharsets.UTF_8)))
                .findFirst()
                .orElse(null);
    }

    private void receive(HttpExchange exchange, Principals.@Nullable Principal sender) {
        try (exchange) {
            if (sender == null) {
                LOG.warn("rejected a strategy jar from {}: authentication failed", exchange.getRemoteAddress());
                refuse(
                        exchange,
                        HttpURLConnection.HTTP_UNAUTHORIZED,
                        "authentication failed: the principal or its secret is not in this member's principals file");
            } else if (!sender.role().name().equals("OPERATOR")) {
                refuse(
                        exchange,
                        HttpURLConnection.HTTP_FORBIDDEN,
                        sender.name() + " has the role " + sender.role() + ", but deploying needs OPERATOR");
            } else {
                store(exchange, sender.name());
            }
        } catch (IOException e) {
            LOG.warn("the upload of a strategy jar from {} failed: {}", exchange.getRemoteAddress(), e.getMessage());
        }
    }

    /** Discards the body first: a client that is still sending would see a reset instead of the reason. */
    private static void refuse(HttpExchange exchange, int status, String reason) throws IOException {
        final byte[] buffer = new byte[8_192];
        for (int left = JarUpload.MAX_BYTES, length = 0; left > 0 && length >= 0; left -= length) {
            length = exchange.getRequestBody().read(buffer);
        }
        respond(exchange, status, reason);
    }

    private void store(HttpExchange exchange, String sender) throws IOException {
        final byte[] jar = exchange.getRequestBody().readNBytes(JarUpload.MAX_BYTES);
        if (!JarUpload.digest(jar).equals(header(exchange.getRequestHeaders(), JarUpload.DIGEST))) {
            respond(
                    exchange,
                    HttpURLConnection.HTTP_BAD_REQUEST,
                    "the jar was damaged in transit, or is larger than " + (JarUpload.MAX_BYTES >> 20) + " MiB");
            return;
        }
        final String ids;
        try {
            ids = String.join(", ", folder.add(jar));
        } catch (StrategyJarException e) {
            respond(exchange, UNPROCESSABLE, String.valueOf(e.getMessage()));
            return;
        } catch (IOException e) {
            respond(exchange, HttpURLConnection.HTTP_INTERNAL_ERROR, "cannot store the jar: " + e.getMessage());
            return;
        }
        LOG.info("{} deployed {} from {}", sender, ids, exchange.getRemoteAddress());
        respond(exchange, HttpURLConnection.HTTP_OK, ids);
    }

    private static void respond(HttpExchange exchange, int status, String text) throws IOException {
        try (exchange) {
            final byte[] body = (text + "\n").getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
