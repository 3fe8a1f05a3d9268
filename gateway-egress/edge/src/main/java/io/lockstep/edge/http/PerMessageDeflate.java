package io.lockstep.edge.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * WebSocket compression (RFC 7692) without context takeover, so that one compressed message serves every client. Not thread-safe.
 */
public final class PerMessageDeflate {
    /** The handshake's response to an acceptable offer. */
    static final String ACCEPTED = "permessage-deflate; server_no_context_takeover; client_no_context_takeover";

    /** The RSV1 bit, which marks a compressed message. */
    public static final int COMPRESSED = 0b100;

    private static final String NAME = "permessage-deflate";

    /** The supported offer parameters. A client cannot request a smaller server window. */
    private static final Set<String> SUPPORTED =
            Set.of("client_max_window_bits", "client_no_context_takeover", "server_no_context_takeover");

    /** Every compressed message ends with these bytes, so they are not sent. */
    private static final byte[] TAIL = {0, 0, -1, -1};

    private static final int OVERHEAD = 64;

    private final Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);

    /** @param offers the lines of Sec-WebSocket-Extensions */
    static boolean isOffered(List<String> offers) {
        return offers.stream()
                .flatMap(line -> Arrays.stream(line.toLowerCase(Locale.ROOT).split(",")))
                .map(offer -> Arrays.stream(offer.split(";", -1))
                        .map(part -> part.split("=", -1)[0].strip())
                        .toList())
                .anyMatch(parts ->
                        parts.getFirst().equals(NAME) && SUPPORTED.containsAll(parts.subList(1, parts.size())));
    }

    /** The frame payload, without the tail. */
    public byte[] compress(byte[] message) {
        final byte[] compressed = new byte[message.length + message.length / 1_000 + OVERHEAD];
        deflater.reset();
        deflater.setInput(message);
        final int length = deflater.deflate(compressed, 0, compressed.length, Deflater.SYNC_FLUSH);
        return Arrays.copyOf(compressed, length - TAIL.length);
    }

    /**
     * Decompresses a client's message.
     *
     * @throws Problem if it is corrupt, or exceeds the maximum length
     */
    public static byte[] decompress(ByteBuf message, int maxLength) {
        final byte[] compressed = Arrays.copyOf(ByteBufUtil.getBytes(message), message.readableBytes() + TAIL.length);
        System.arraycopy(TAIL, 0, compressed, message.readableBytes(), TAIL.length);
        try (Inflater inflater = new Inflater(true)) {
            inflater.setInput(compressed);
            final ByteArrayOutputStream plain = new ByteArrayOutputStream();
            final byte[] part = new byte[8_192];
            for (int length = inflater.inflate(part); length > 0; length = inflater.inflate(part)) {
                plain.write(part, 0, length);
                if (plain.size() > maxLength) {
                    throw new Problem(ProblemType.TOO_LARGE, "the message exceeds " + maxLength + " bytes");
                }
            }
            return plain.toByteArray();
        } catch (DataFormatException e) {
            throw new Problem(ProblemType.MALFORMED_REQUEST, "the message cannot be decompressed");
        }
    }
}
