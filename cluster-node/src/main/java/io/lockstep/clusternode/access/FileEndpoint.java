package io.lockstep.clusternode.access;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.lockstep.codecs.Handshake;
import io.lockstep.codecs.Principals;
import io.lockstep.codecs.snapshot.Role;
import io.lockstep.process.log.MemberFiles;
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

/** The member's side of one route of {@link MemberFiles}. It reads a request only after its sender has authenticated. */
public final class FileEndpoint implements HttpHandler {
    private static final Logger LOG = LoggerFactory.getLogger(FileEndpoint.class);
    private static final int MAX_CHALLENGES = 256;
    private static final int UNPROCESSABLE = 422;

    /** Executes an authenticated request. */
    @FunctionalInterface
    public interface Action {
        /**
         * @param sender name and address, for the member's log
         * @throws IOException with the reason for the sender
         */
        byte[] apply(byte[] body, Principals.Principal principal, String sender) throws IOException;
    }

    private final String route;
    private final Action action;
    private final Supplier<Principals> principals;
    private final LongSupplier cellIdentity;
    private final SecureRandom random = new SecureRandom();
    /** Issued and not yet used, oldest first. Only the status server's thread uses it. */
    private final LinkedHashSet<String> challenges = new LinkedHashSet<>();

    public FileEndpoint(String route, Action action, Supplier<Principals> principals, LongSupplier cellIdentity) {
        this.route = route;
        this.action = action;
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
                Thread.ofVirtual().name("file-transfer").start(() -> receive(exchange, sender));
            }
            default ->
                respond(
                        exchange,
                        HttpURLConnection.HTTP_BAD_METHOD,
                        "use lockstep strategy deploy, or lockstep bot push");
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
        final String challenge = header(headers, MemberFiles.CHALLENGE);
        if (!challenges.remove(challenge)) {
            return null;
        }
        final byte[] proof = header(headers, MemberFiles.PROOF).getBytes(StandardCharsets.UTF_8);
        return principals.get().all().stream()
                .filter(each -> each.name().equals(header(headers, MemberFiles.PRINCIPAL)))
                .filter(each -> MessageDigest.isEqual(
                        proof,
                        MemberFiles.proof(each, route, challenge, header(headers, MemberFiles.DIGEST))
                                .getBytes(StandardCharsets.UTF_8)))
                .findFirst()
                .orElse(null);
    }

    private void receive(HttpExchange exchange, Principals.@Nullable Principal sender) {
        try (exchange) {
            if (sender == null) {
                LOG.warn(
                        "rejected a request for {} from {}: authentication failed", route, exchange.getRemoteAddress());
                refuse(
                        exchange,
                        HttpURLConnection.HTTP_UNAUTHORIZED,
                        "authentication failed: the principal or its secret is not in this member's principals file");
            } else if (sender.role() != Role.OPERATOR
                    && !route.equals(MemberFiles.EDGE_USERS)
                    && !(sender.role() == Role.MEMBER && route.equals(MemberFiles.APPLIED))
                    && !route.equals(MemberFiles.ATTACHMENTS)
                    && !route.equals(MemberFiles.SEGMENTS)
                    && !(sender.role() == Role.BOT && route.equals(MemberFiles.BOT_DOWNLOADS))) {
                refuse(
                        exchange,
                        HttpURLConnection.HTTP_FORBIDDEN,
                        sender.name() + " has the role " + sender.role() + ", but deploying needs OPERATOR");
            } else {
                execute(exchange, sender);
            }
        } catch (IOException e) {
            LOG.warn("the request for {} from {} failed: {}", route, exchange.getRemoteAddress(), e.getMessage());
        }
    }

    /** Discards the body first: a client that is still sending would see a reset instead of the reason. */
    private static void refuse(HttpExchange exchange, int status, String reason) throws IOException {
        final byte[] buffer = new byte[8_192];
        for (int left = MemberFiles.MAX_BYTES, length = 0; left > 0 && length >= 0; left -= length) {
            length = exchange.getRequestBody().read(buffer);
        }
        respond(exchange, status, reason);
    }

    private void execute(HttpExchange exchange, Principals.Principal sender) throws IOException {
        final byte[] body = exchange.getRequestBody().readNBytes(MemberFiles.MAX_BYTES);
        if (!MemberFiles.digest(body).equals(header(exchange.getRequestHeaders(), MemberFiles.DIGEST))) {
            respond(
                    exchange,
                    HttpURLConnection.HTTP_BAD_REQUEST,
                    "the file was damaged in transit, or is larger than " + (MemberFiles.MAX_BYTES >> 20) + " MiB");
            return;
        }
        final byte[] response;
        try {
            response = action.apply(body, sender, sender.name() + " at " + exchange.getRemoteAddress());
        } catch (IOException e) {
            respond(exchange, UNPROCESSABLE, String.valueOf(e.getMessage()));
            return;
        }
        exchange.getResponseHeaders()
                .set(
                        MemberFiles.PROOF,
                        MemberFiles.responseProof(
                                sender, header(exchange.getRequestHeaders(), MemberFiles.CHALLENGE), body, response));
        respond(exchange, HttpURLConnection.HTTP_OK, "application/octet-stream", response);
    }

    private static void respond(HttpExchange exchange, int status, String text) throws IOException {
        respond(exchange, status, "text/plain; charset=utf-8", (text + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private static void respond(HttpExchange exchange, int status, String type, byte[] body) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", type);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
