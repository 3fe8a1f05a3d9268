package io.lockstep.services;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Reserves ports until this JVM exits. A port is unbound until its server has started, and again after a kill, so a test that runs at
 * the same time could otherwise choose it too. The reservation is a lock on the port's byte in a file that all of the user's JVMs share.
 */
final class TestPorts {
    /** Above the ports of cells and below the ephemeral range, so that no client socket takes the port of a killed server. */
    private static final int FIRST = 30_000;

    private static final int COUNT = 2_700;

    private static @Nullable FileChannel reservations;

    private TestPorts() {}

    static synchronized int reserve() throws IOException {
        if (reservations == null) {
            reservations = FileChannel.open(
                    Path.of(System.getProperty("java.io.tmpdir"), "lockstep-ports-" + System.getProperty("user.name")),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE);
        }
        final int start = ThreadLocalRandom.current().nextInt(COUNT);
        for (int i = 0; i < COUNT; i++) {
            final int port = FIRST + (start + i) % COUNT;
            if (lock(reservations, port) && isUnbound(port)) {
                return port;
            }
        }
        throw new IOException("no free port between " + FIRST + " and " + (FIRST + COUNT - 1));
    }

    private static boolean lock(FileChannel file, int port) throws IOException {
        try {
            return file.tryLock(port, 1, false) != null;
        } catch (OverlappingFileLockException _) {
            return false;
        }
    }

    private static boolean isUnbound(int port) {
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
