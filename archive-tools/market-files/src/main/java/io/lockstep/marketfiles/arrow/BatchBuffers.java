package io.lockstep.marketfiles.arrow;

import com.github.luben.zstd.ZstdInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.apache.arrow.flatbuf.BodyCompression;
import org.apache.arrow.flatbuf.Buffer;
import org.apache.arrow.flatbuf.CompressionType;
import org.apache.arrow.flatbuf.RecordBatch;

/** The buffers of a record batch, decompressed, in the order in which its columns use them. */
final class BatchBuffers {
    /** Replaces the length prefix of a buffer that compression would not have made smaller. */
    private static final long UNCOMPRESSED = -1;

    private final RecordBatch batch;
    private final ByteBuffer body;
    private int nextBuffer;
    private int nextViewColumn;

    BatchBuffers(RecordBatch batch, ByteBuffer body) {
        this.batch = batch;
        this.body = body;
    }

    int rows() {
        return Math.toIntExact(batch.length());
    }

    /** Number of data buffers of the next string view column. */
    int nextViewBufferCount() {
        return Math.toIntExact(batch.variadicBufferCounts(nextViewColumn++));
    }

    ByteBuffer next() throws IOException {
        if (nextBuffer == batch.buffersLength()) {
            throw new IllegalArgumentException("a record batch has fewer buffers than its columns need");
        }
        final Buffer buffer = batch.buffers(nextBuffer++);
        final ByteBuffer stored = body.slice(Math.toIntExact(buffer.offset()), Math.toIntExact(buffer.length()))
                .order(ByteOrder.LITTLE_ENDIAN);
        final BodyCompression compression = batch.compression();
        if (compression == null || !stored.hasRemaining()) {
            return stored;
        }
        final long length = stored.getLong();
        final ByteBuffer plain = length == UNCOMPRESSED
                ? stored.slice()
                : ByteBuffer.wrap(decompress(compression.codec(), stored, Math.toIntExact(length)));
        return plain.order(ByteOrder.LITTLE_ENDIAN);
    }

    private static byte[] decompress(byte codec, ByteBuffer stored, int length) throws IOException {
        if (codec == CompressionType.LZ4_FRAME) {
            return Lz4Frame.decompress(stored, length);
        }
        final byte[] frame = new byte[stored.remaining()];
        stored.get(frame);
        try (InputStream in = new ZstdInputStream(new ByteArrayInputStream(frame))) {
            return in.readNBytes(length);
        }
    }
}
