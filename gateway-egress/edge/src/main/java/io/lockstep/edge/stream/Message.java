package io.lockstep.edge.stream;

import io.lockstep.edge.http.PerMessageDeflate;
import io.lockstep.edge.model.Json;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import org.jspecify.annotations.Nullable;

/** A stream message, serialised once and compressed at most once for all clients. */
final class Message {
    /** Shorter messages gain little from compression. */
    private static final int MIN_COMPRESSED_LENGTH = 500;

    private final byte[] plain;
    private byte @Nullable [] compressed;

    Message(byte[] plain) {
        this.plain = plain;
    }

    static Message of(Record message) {
        return new Message(Json.bytes(message));
    }

    /** @param deflate null for a client without compression */
    TextWebSocketFrame frame(@Nullable PerMessageDeflate deflate) {
        if (deflate == null || plain.length < MIN_COMPRESSED_LENGTH) {
            return new TextWebSocketFrame(Unpooled.wrappedBuffer(plain));
        }
        if (compressed == null) {
            compressed = deflate.compress(plain);
        }
        return new TextWebSocketFrame(true, PerMessageDeflate.COMPRESSED, Unpooled.wrappedBuffer(compressed));
    }
}
