package io.lockstep.backtest.search;

import io.lockstep.backtest.data.PastMarket;
import io.lockstep.backtest.data.Playback;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/**
 * Plays a market once into a temporary file of blocks, which any number of threads read while it grows. There is no writer thread:
 * the reader that is furthest ahead extends the file before the others need it, so parsing overlaps with their simulation.
 */
final class StepCache implements Closeable {
    /** Returned in place of a position at the end of the data. */
    static final long END = -1;

    private static final int BLOCK_BYTES = 1 << 16;
    private static final int READ_AHEAD_BYTES = 4 * BLOCK_BYTES;

    /** The length of the block, and the progress of the source after it. */
    static final int HEADER_BYTES = Integer.BYTES + Double.BYTES;

    private final Lock writing = new ReentrantLock();
    private final Block block = new Block();
    private final StepCodec codec = new StepCodec(block);
    private final Checksum checksum = new CRC32C();
    private final long toNs;
    private final FileChannel file;
    private final Playback source;

    private volatile long size;
    private volatile boolean isComplete;
    private volatile @Nullable Exception failure;

    /** @param toNs steps from this time on are not needed */
    StepCache(PastMarket market, long toNs) throws IOException {
        this.toNs = toNs;
        file = FileChannel.open(
                Files.createTempFile("lockstep-", ".search"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        try {
            source = market.play(codec);
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /**
     * Loads the block at a position.
     *
     * @param header receives the block's header
     * @return the position of the next block, or {@link #END} if there is no block at this one
     */
    long read(long position, ByteBuffer header, Block into) throws IOException {
        if (position >= size) {
            writing.lock();
            extend(position);
        } else if (!isComplete && position + READ_AHEAD_BYTES >= size && writing.tryLock()) {
            extend(position + READ_AHEAD_BYTES);
        }
        if (position >= size) {
            final Exception cause = failure;
            if (cause != null) {
                throw new IOException(cause.getMessage(), cause);
            }
            return END;
        }
        readFully(header.clear(), position);
        final int length = header.getInt(0);
        readFully(into.load(length), position + HEADER_BYTES);
        return position + HEADER_BYTES + length;
    }

    /** Identifies all steps, including those that no reader has needed. */
    String digest() {
        writing.lock();
        extend(Long.MAX_VALUE);
        return size + "-" + Long.toHexString(checksum.getValue());
    }

    /** Writes blocks until there is one at a position, and releases the lock. */
    private void extend(long position) {
        try {
            while (!isComplete && size <= position) {
                writeBlock();
            }
        } catch (IOException | RuntimeException e) {
            failure = e;
            isComplete = true;
        } finally {
            writing.unlock();
        }
    }

    private void writeBlock() throws IOException {
        block.clear();
        boolean hasMore = true;
        while (hasMore && block.size() < BLOCK_BYTES) {
            hasMore = source.next() && source.timeNs() < toNs;
            if (hasMore) {
                codec.beginStep(source.timeNs(), source.candles());
                source.tell();
                codec.endStep();
            }
        }
        if (block.size() > 0) {
            final ByteBuffer header =
                    ByteBuffer.allocate(HEADER_BYTES).putInt(block.size()).putDouble(source.progress());
            checksum.update(block.written());
            append(header.flip(), block.written());
        }
        isComplete = !hasMore;
    }

    private void append(ByteBuffer... parts) throws IOException {
        try {
            while (parts[parts.length - 1].hasRemaining()) {
                file.write(parts);
            }
            size = file.position();
        } catch (IOException e) {
            throw new IOException(
                    "cannot write the search's temporary file in " + System.getProperty("java.io.tmpdir") + " ("
                            + e.getMessage() + "): free disk space, or shorten the period with --from and --to",
                    e);
        }
    }

    private void readFully(ByteBuffer into, long position) throws IOException {
        while (into.hasRemaining()) {
            if (file.read(into, position + into.position()) < 0) {
                throw new EOFException("the search's temporary file was truncated");
            }
        }
    }

    @Override
    public void close() throws IOException {
        try (file) {
            source.close();
        }
    }
}
