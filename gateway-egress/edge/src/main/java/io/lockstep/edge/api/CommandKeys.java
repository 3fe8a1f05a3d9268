package io.lockstep.edge.api;

import io.lockstep.edge.http.Request;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Derives a command's writer ID, under which the log records it. The upper bits are a digest of the client and its Idempotency-Key,
 * the lower bits of the request. So the log itself remembers which keys were used, and for what.
 */
final class CommandKeys {
    /** Of the name's bits those that the key makes. */
    static final long KEY_MASK = -1L << 20;

    private CommandKeys() {}

    /** The owner of Idempotency-Keys: one API key of a user, or all sessions of that user. An access token counts as its issuer. */
    static String client(Call call) {
        return call.caller().person().name() + '/' + call.caller().credential().keyName();
    }

    static long writerId(String client, String key, Request request) {
        final long content = digest(request.method() + ' ' + request.path() + ' ', request.body());
        return keyPart(client, key) | (content & ~KEY_MASK);
    }

    /** The bits that all commands of a client with this key have in common. */
    static long keyPart(String client, String key) {
        return digest(client + '\n' + key, new byte[0]) & KEY_MASK;
    }

    private static long digest(String text, byte[] more) {
        try {
            final MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(text.getBytes(StandardCharsets.UTF_8));
            digest.update(more);
            return ByteBuffer.wrap(digest.digest()).getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK lacks a required hash algorithm", e);
        }
    }
}
