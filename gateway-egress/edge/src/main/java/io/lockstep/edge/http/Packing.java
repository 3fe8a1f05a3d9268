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
 * Packs messages of a web socket as RFC 7692 has it, each by itself: so what was packed once fits every client. Used by one
 * thread.
 */
public final class Packing {
    /** What clients are answered who take it. */
    static final String ACCEPTED = "permessage-deflate; server_no_context_takeover; client_no_context_takeover";

    /** The reserved bit that a packed message has. */
    public static final int PACKED = 0b100;

    private static final String NAME = "permessage-deflate";

    /** More than a client can ask for and get: it has to take the usual window. */
    private static final Set<String> FINE =
            Set.of("client_max_window_bits", "client_no_context_takeover", "server_no_context_takeover");

    /** Every packed message would end with it, so it is left out. */
    private static final byte[] TAIL = {0, 0, -1, -1};

    private static final int OVERHEAD = 64;

    private final Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);

    /** @param offers the header's lines, each with offers of which one is enough */
    static boolean isOffered(List<String> offers) {
        return offers.stream()
                .flatMap(line -> Arrays.stream(line.toLowerCase(Locale.ROOT).split(",")))
                .map(offer -> Arrays.stream(offer.split(";", -1))
                        .map(part -> part.split("=", -1)[0].strip())
                        .toList())
                .anyMatch(parts -> parts.getFirst().equals(NAME) && FINE.containsAll(parts.subList(1, parts.size())));
    }

    /** Without the last bytes, as it is sent. */
    public byte[] pack(byte[] message) {
        final byte[] packed = new byte[message.length + message.length / 1_000 + OVERHEAD];
        deflater.reset();
        deflater.setInput(message);
        final int length = deflater.deflate(packed, 0, packed.length, Deflater.SYNC_FLUSH);
        return Arrays.copyOf(packed, length - TAIL.length);
    }

    /**
     * What a client packed.
     *
     * @throws Problem where it is damaged, or longer than that
     */
    public static byte[] unpack(ByteBuf message, int most) {
        final byte[] packed = Arrays.copyOf(ByteBufUtil.getBytes(message), message.readableBytes() + TAIL.length);
        System.arraycopy(TAIL, 0, packed, message.readableBytes(), TAIL.length);
        try (Inflater inflater = new Inflater(true)) {
            inflater.setInput(packed);
            final ByteArrayOutputStream plain = new ByteArrayOutputStream();
            final byte[] part = new byte[8_192];
            for (int length = inflater.inflate(part); length > 0; length = inflater.inflate(part)) {
                plain.write(part, 0, length);
                if (plain.size() > most) {
                    throw new Problem(Trouble.TOO_LARGE, "the message exceeds " + most + " bytes");
                }
            }
            return plain.toByteArray();
        } catch (DataFormatException e) {
            throw new Problem(Trouble.MALFORMED_REQUEST, "the message cannot be decompressed");
        }
    }
}
