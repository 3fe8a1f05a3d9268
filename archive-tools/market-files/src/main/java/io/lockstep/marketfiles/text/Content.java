package io.lockstep.marketfiles.text;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.DoubleSupplier;

/**
 * An open file.
 *
 * @param progress the fraction of the file that has been read
 */
record Content(InputStream bytes, DoubleSupplier progress) implements Closeable {
    /** The same file, read through a decoder that closes {@link #bytes}. */
    Content through(InputStream decoder) {
        return new Content(decoder, progress);
    }

    @Override
    public void close() throws IOException {
        bytes.close();
    }
}
