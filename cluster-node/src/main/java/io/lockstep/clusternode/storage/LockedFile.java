package io.lockstep.clusternode.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** An exclusive file lock across processes and threads. It is released when the process exits. */
public final class LockedFile implements AutoCloseable {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final FileChannel channel;

    /**
     * Takes it, and makes it where there is none.
     *
     * @param timeoutNs how long to wait for the lock
     * @param otherwise said where they have it longer
     */
    public LockedFile(Path file, long timeoutNs, String otherwise) throws IOException {
        channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        final long untilNs = System.nanoTime() + timeoutNs;
        while (tryLock() == null) {
            if (System.nanoTime() > untilNs) {
                channel.close();
                throw new IOException(otherwise);
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    private @Nullable FileLock tryLock() throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException e) {
            return null;
        }
    }

    /** The only one to use: with any other that is closed the lock goes, too. */
    public FileChannel channel() {
        return channel;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
