package io.lockstep.marketfiles.arrow;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.arrow.flatbuf.Block;
import org.apache.arrow.flatbuf.DictionaryBatch;
import org.apache.arrow.flatbuf.Field;
import org.apache.arrow.flatbuf.Footer;
import org.apache.arrow.flatbuf.Message;
import org.apache.arrow.flatbuf.RecordBatch;
import org.apache.arrow.flatbuf.Type;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of an Arrow IPC file, with one record batch in memory at a time. Offsets in the file are not verified in advance: a
 * corrupt file causes an {@link IOException} or a {@link RuntimeException} from any method.
 */
public final class ArrowFile implements Closeable {
    private static final ByteBuffer MAGIC = ByteBuffer.wrap("ARROW1".getBytes(StandardCharsets.US_ASCII));

    /** Precedes the length of a message, except in files from before Arrow 0.15. */
    private static final int CONTINUATION = -1;

    private static final int MAX_COLUMNS = 10_000;

    private final FileChannel channel;
    private final Footer footer;
    private final List<Field> fields = new ArrayList<>();
    private final List<String> names;
    private final Map<Long, ArrowColumn> dictionaries = new HashMap<>();
    private final List<ArrowColumn> columns = new ArrayList<>();
    private int nextBatch;
    private int rows;
    private int row;

    private ArrowFile(FileChannel channel) throws IOException {
        this.channel = channel;
        final long trailerAt = channel.size() - Integer.BYTES - MAGIC.remaining();
        final ByteBuffer trailer = read(trailerAt, Integer.BYTES + MAGIC.remaining());
        final int footerBytes = trailer.getInt();
        if (!trailer.equals(MAGIC)) {
            throw new EOFException();
        }
        footer = Footer.getRootAsFooter(read(trailerAt - footerBytes, footerBytes));
        if (footer.schema().fieldsLength() > MAX_COLUMNS) {
            throw new IOException("the table has more than " + MAX_COLUMNS + " columns");
        }
        for (int i = 0; i < footer.schema().fieldsLength(); i++) {
            fields.add(footer.schema().fields(i));
        }
        names = fields.stream().map(field -> String.valueOf(field.name())).toList();
        for (int i = 0; i < footer.dictionariesLength(); i++) {
            readDictionary(footer.dictionaries(i));
        }
    }

    /** @throws EOFException if the file is truncated */
    public static ArrowFile open(Path path) throws IOException {
        final FileChannel channel = FileChannel.open(path);
        try {
            return new ArrowFile(channel);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    public List<String> names() {
        return names;
    }

    /** Advances to the next row; false at the end of the file. */
    public boolean next() throws IOException {
        row++;
        while (row >= rows) {
            if (nextBatch >= footer.recordBatchesLength()) {
                return false;
            }
            readBatch(footer.recordBatches(nextBatch++));
        }
        return true;
    }

    public boolean hasOnlyFloatsAndTimes() {
        return fields.stream()
                .allMatch(field -> field.typeType() == Type.FloatingPoint || field.typeType() == Type.Timestamp);
    }

    public int batches() {
        return footer.recordBatchesLength();
    }

    /** Moves to before the first row of a record batch, and returns its number of rows. */
    public int seek(int batch) throws IOException {
        readBatch(footer.recordBatches(batch));
        nextBatch = batch + 1;
        row = -1;
        return rows;
    }

    /** A number, string, boolean or {@code java.time} value of the current row; null if it is missing. */
    public @Nullable Object value(int column) {
        return columns.get(column).get(row);
    }

    /** The fraction of the file that has been read. */
    public double progress() {
        return rows == 0 ? 0 : (nextBatch - 1 + (double) row / rows) / footer.recordBatchesLength();
    }

    private void readDictionary(Block block) throws IOException {
        final DictionaryBatch batch = (DictionaryBatch) message(block).header(new DictionaryBatch());
        if (batch.isDelta()) {
            throw new IOException("delta dictionaries are not supported: save the table without categorical columns");
        }
        for (final Field field : fields) {
            if (field.dictionary() != null && field.dictionary().id() == batch.id()) {
                dictionaries.put(batch.id(), ArrowColumn.plain(field, buffers(batch.data(), block)));
            }
        }
    }

    private void readBatch(Block block) throws IOException {
        columns.clear();
        final BatchBuffers buffers = buffers((RecordBatch) message(block).header(new RecordBatch()), block);
        for (final Field field : fields) {
            columns.add(
                    field.dictionary() == null
                            ? ArrowColumn.plain(field, buffers)
                            : ArrowColumn.encoded(
                                    field,
                                    buffers,
                                    dictionaries.getOrDefault(field.dictionary().id(), _ -> null)));
        }
        rows = buffers.rows();
        row = 0;
    }

    private Message message(Block block) throws IOException {
        final ByteBuffer metadata = read(block.offset(), block.metaDataLength());
        metadata.position(metadata.getInt(0) == CONTINUATION ? 2 * Integer.BYTES : Integer.BYTES);
        return Message.getRootAsMessage(metadata);
    }

    private BatchBuffers buffers(RecordBatch batch, Block block) throws IOException {
        return new BatchBuffers(batch, read(block.offset() + block.metaDataLength(), block.bodyLength()));
    }

    private ByteBuffer read(long position, long length) throws IOException {
        if (position < 0 || length > channel.size() - position) {
            throw new EOFException();
        }
        final ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(length)).order(ByteOrder.LITTLE_ENDIAN);
        while (bytes.hasRemaining()) {
            if (channel.read(bytes, position + bytes.position()) < 0) {
                throw new EOFException();
            }
        }
        return bytes.flip();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
