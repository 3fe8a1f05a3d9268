package io.lockstep.marketfiles.events;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Counts the bytes that are read from a stream of known size, for progress reports. */
public class CountingStream extends FilterInputStream {
    private final long size;
    private long count;

    public CountingStream(InputStream in, long size) {
        super(in);
        this.size = size;
    }

    /** The fraction of the stream that has been read. */
    public final double progress() {
        return Math.min(1, (double) count / Math.max(1, size));
    }

    @Override
    public final int read() throws IOException {
        final int value = in.read();
        count += value < 0 ? 0 : 1;
        return value;
    }

    @Override
    public final int read(byte[] target, int offset, int length) throws IOException {
        final int read = in.read(target, offset, length);
        count += Math.max(0, read);
        return read;
    }
}
