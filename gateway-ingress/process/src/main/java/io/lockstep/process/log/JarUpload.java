package io.lockstep.process.log;

import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.Handshake;
import io.lockstep.codecs.Principals;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;

/**
 * Uploads a strategy jar to a member's status port. {@code GET} returns a single-use challenge. {@code PUT} carries the jar, with a
 * proof that binds the operator's secret to that challenge and to the jar's SHA-256 digest.
 */
public final class JarUpload {
    public static final String ROUTE = "/strategy-jars";
    public static final int MAX_BYTES = 16 << 20;
    public static final String PRINCIPAL = "Lockstep-Principal";
    public static final String CHALLENGE = "Lockstep-Challenge";
    public static final String DIGEST = "Lockstep-Digest";
    public static final String PROOF = "Lockstep-Proof";

    private static final HexFormat HEX = HexFormat.of();
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private JarUpload() {}

    /** The SHA-256 digest in hex. */
    public static String digest(byte[] content) {
        try {
            return HEX.formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK lacks SHA-256", e);
        }
    }

    /** Names contain no space, so the answer to a session's handshake is never a valid proof. */
    public static String proof(Principals.Principal principal, String challenge, String digest) {
        final byte[] bound = HEX.parseHex(digest((challenge + " " + digest).getBytes(StandardCharsets.UTF_8)));
        return HEX.formatHex(Handshake.answer("upload " + principal.name(), principal.secret(), bound));
    }

    /**
     * @param status the member's status address, {@code host:port}
     * @param cellIdentity the expected cell; {@link CellIdentity#NONE} accepts any
     * @return the versions of the strategies that the member has stored
     * @throws IOException with the member's reason, if it refuses
     */
    public static String send(String status, long cellIdentity, Principals.Principal principal, byte[] jar)
            throws IOException {
        final URI uri = URI.create("http://" + status + ROUTE);
        try (HttpClient http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_TIMEOUT)
                .build()) {
            final String challenge = request(http, HttpRequest.newBuilder(uri));
            if (!challenge.matches("([0-9a-f]{2}){" + Handshake.CHALLENGE_LENGTH + ",100}")) {
                throw new IOException(status + " is not the status port of a member: check the setting members");
            }
            final long found = Handshake.cellIdentity(HEX.parseHex(challenge));
            if (cellIdentity != CellIdentity.NONE && found != cellIdentity) {
                throw new IOException("it belongs to cell " + CellIdentity.format(found) + ", but cell-identity is "
                        + CellIdentity.format(cellIdentity));
            }
            final String digest = digest(jar);
            return request(
                    http,
                    HttpRequest.newBuilder(uri)
                            .header(PRINCIPAL, principal.name())
                            .header(CHALLENGE, challenge)
                            .header(DIGEST, digest)
                            .header(PROOF, proof(principal, challenge, digest))
                            .PUT(HttpRequest.BodyPublishers.ofByteArray(jar)));
        }
    }

    private static String request(HttpClient http, HttpRequest.Builder builder) throws IOException {
        final HttpRequest request = builder.timeout(TIMEOUT).build();
        final HttpResponse<String> response;
        try {
            response = http.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (IOException e) {
            throw new IOException(
                    "no response from " + request.uri().getAuthority()
                            + ": check that the member runs, and that its http-host is reachable from this machine",
                    e);
        }
        if (response.statusCode() == HttpURLConnection.HTTP_NOT_FOUND) {
            throw new IOException(
                    "its release does not accept uploads: upgrade it, or copy the jar into its strategies folder");
        }
        if (response.statusCode() != HttpURLConnection.HTTP_OK) {
            throw new IOException(response.body().strip());
        }
        return response.body().strip();
    }
}
