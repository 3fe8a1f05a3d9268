package io.lockstep.process.log;

import io.lockstep.codecs.CellIdentity;
import io.lockstep.codecs.Handshake;
import io.lockstep.codecs.Principals;
import io.lockstep.process.status.StatusClient;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Set;

/**
 * Transfers strategy jars and bot packages to and from a member's status port. {@code GET} returns a single-use challenge. {@code PUT}
 * carries the request, with a proof that binds the sender's secret to that challenge, the route and the body's SHA-256 digest.
 */
public final class MemberFiles {
    public static final String STRATEGY_JARS = "/strategy-jars";
    public static final String BOT_PACKAGES = "/bot-packages";
    /** The request is a package's digest, and the response is the package. */
    public static final String BOT_DOWNLOADS = "/bot-downloads";

    /**
     * The jars, bot packages and quarantines that belong to the log. The request is a path within a member's directory, or empty for the list
     * of all. The response carries a proof too, because its receiver runs the code.
     */
    public static final String ATTACHMENTS = "/attachments";

    /** Ranges of the log and of snapshots, for a member that repairs its own. The response carries a proof. */
    public static final String SEGMENTS = "/segments";

    /** The request is a {@link UsersCopy}, and the response is the member's latest, with a proof. */
    public static final String EDGE_USERS = "/edge-users";

    /** Like {@link #EDGE_USERS}, for an {@link AppliedCopy}. */
    public static final String APPLIED = "/applied-deployment";

    public static final int MAX_BYTES = 16 << 20;
    public static final String PRINCIPAL = "Lockstep-Principal";
    public static final String CHALLENGE = "Lockstep-Challenge";
    public static final String DIGEST = "Lockstep-Digest";
    public static final String PROOF = "Lockstep-Proof";

    private static final HexFormat HEX = HexFormat.of();
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** The member does not have the route. */
    public static final class OlderReleaseException extends IOException {
        private static final long serialVersionUID = 1L;

        OlderReleaseException() {
            super("its release does not support this transfer: upgrade it");
        }
    }

    private MemberFiles() {}

    /** The SHA-256 digest in hex. */
    public static String digest(byte[] content) {
        try {
            return HEX.formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK lacks SHA-256", e);
        }
    }

    /** Names contain no space, so the answer to a session's handshake is never a valid proof. */
    public static String proof(Principals.Principal principal, String route, String challenge, String digest) {
        final byte[] bound =
                HEX.parseHex(digest((route + " " + challenge + " " + digest).getBytes(StandardCharsets.UTF_8)));
        return HEX.formatHex(Handshake.answer("upload " + principal.name(), principal.secret(), bound));
    }

    /**
     * @param status the member's status address, {@code host:port}
     * @param cellIdentity the expected cell; {@link CellIdentity#NONE} accepts any
     * @return the response; for a jar, the versions of the strategies that the member has stored
     * @throws IOException with the member's reason, if it refuses
     */
    public static byte[] send(
            String status, String route, long cellIdentity, Principals.Principal principal, byte[] body)
            throws IOException {
        final URI uri = URI.create("http://" + status + route);
        try (StatusClient http = new StatusClient(TIMEOUT)) {
            final String challenge =
                    text(request(http, HttpRequest.newBuilder(uri)).body());
            if (!challenge.matches("([0-9a-f]{2}){" + Handshake.CHALLENGE_LENGTH + ",100}")) {
                throw new IOException(status + " is not the status port of a member: check the setting members");
            }
            final long found = Handshake.cellIdentity(HEX.parseHex(challenge));
            if (cellIdentity != CellIdentity.NONE && found != cellIdentity) {
                throw new IOException("it belongs to cell " + CellIdentity.format(found) + ", but cell-identity is "
                        + CellIdentity.format(cellIdentity));
            }
            final String digest = digest(body);
            final HttpResponse<byte[]> response = request(
                    http,
                    HttpRequest.newBuilder(uri)
                            .header(PRINCIPAL, principal.name())
                            .header(CHALLENGE, challenge)
                            .header(DIGEST, digest)
                            .header(PROOF, proof(principal, route, challenge, digest))
                            .PUT(HttpRequest.BodyPublishers.ofByteArray(body)));
            if (Set.of(ATTACHMENTS, SEGMENTS, EDGE_USERS, APPLIED).contains(route)
                    && !responseProof(principal, challenge, body, response.body())
                            .equals(response.headers().firstValue(PROOF).orElse(""))) {
                throw new IOException("the response from " + status + " is damaged, or not from a member of this cell");
            }
            return response.body();
        }
    }

    public static String responseProof(
            Principals.Principal principal, String challenge, byte[] request, byte[] response) {
        return proof(principal, "response to " + digest(request), challenge, digest(response));
    }

    /** Reads from {@link #ATTACHMENTS}. It accepts any cell identity, because a member that awaits an election may not have one yet. */
    public static byte[] fetch(String status, Principals.Principal principal, String path) throws IOException {
        return send(status, ATTACHMENTS, CellIdentity.NONE, principal, path.getBytes(StandardCharsets.UTF_8));
    }

    /** A response that is text. */
    public static String text(byte[] response) {
        return new String(response, StandardCharsets.UTF_8).strip();
    }

    private static HttpResponse<byte[]> request(StatusClient http, HttpRequest.Builder builder) throws IOException {
        final HttpRequest request = builder.build();
        final HttpResponse<byte[]> response;
        try {
            response = http.send(request, HttpResponse.BodyHandlers.ofByteArray());
        } catch (IOException e) {
            throw new IOException(
                    "no response from " + request.uri().getAuthority()
                            + ": check that the member runs, and that its http-host is reachable from this machine",
                    e);
        }
        if (response.statusCode() == HttpURLConnection.HTTP_NOT_FOUND) {
            throw new OlderReleaseException();
        }
        if (response.statusCode() != HttpURLConnection.HTTP_OK) {
            throw new IOException(text(response.body()));
        }
        return response;
    }
}
