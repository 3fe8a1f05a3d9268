package io.lockstep.marketfiles.packed;

import io.lockstep.marketfiles.events.MarketEvent;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/** Reads what a {@link BlockOutput} has written. */
public final class BlockInput implements Closeable {
    /** More than the largest update of a book needs. */
    private static final int BLOCK_BYTES_MAX = 1 << 26;

    private final DataInputStream in;
    private final BlockReader block;
    private byte[] bytes = new byte[1 << 17];
    private long events;
    private boolean isAtEnd;

    /** @param instruments how many there are */
    public BlockInput(InputStream in, int instruments) {
        this.in = new DataInputStream(in);
        this.block = new BlockReader(instruments);
    }

    /**
     * @param event becomes the next one
     * @return false if there is none
     * @throws IOException if the file is damaged or was cut off
     */
    public boolean next(MarketEvent event) throws IOException {
        while (!block.hasNext()) {
            if (isAtEnd || !nextBlock()) {
                return false;
            }
        }
        try {
            block.read(event);
        } catch (ArrayIndexOutOfBoundsException e) {
            throw new IOException("the file is corrupt", e);
        }
        events++;
        return true;
    }

    private boolean nextBlock() throws IOException {
        try {
            final int length = in.readInt();
            final int eventsInBlock = in.readInt();
            final long firstNs = in.readLong();
            final int checksum = in.readInt();
            if (length < 0 || length > BLOCK_BYTES_MAX) {
                throw new IOException("the file is corrupt");
            }
            if (length > bytes.length) {
                bytes = new byte[length];
            }
            in.readFully(bytes, 0, length);
            if (checksum != Checksum.of(length, eventsInBlock, firstNs, bytes)) {
                throw new IOException("the file is corrupt");
            }
            isAtEnd = length == 0;
            if (isAtEnd && firstNs != events) {
                throw new IOException("the file is corrupt (blocks are missing)");
            }
            block.begin(bytes, length);
            return !isAtEnd;
        } catch (EOFException e) {
            throw new IOException("the file is truncated", e);
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
