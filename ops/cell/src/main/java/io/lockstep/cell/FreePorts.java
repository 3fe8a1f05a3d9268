package io.lockstep.cell;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Where on this machine a cell has room for its ports. A cell opens them one after the other, seconds later: so that no other
 * cell chooses the same ones meanwhile, the last port of its range is kept open as long as this JVM runs.
 */
public final class FreePorts {
    private static final int FIRST_BASE = 20_000;
    private static final int LAST_BASE = 30_000;
    private static final int STEP = 200;

    /** By base. */
    private static final Map<Integer, ServerSocket> RESERVED = new ConcurrentHashMap<>();

    private FreePorts() {}

    /**
     * A base from which on nobody uses what a cell needs.
     *
     * @param offsets of its ports from the base
     */
    public static int find(int[] offsets) throws IOException {
        for (int base = FIRST_BASE; base < LAST_BASE; base += STEP) {
            final int from = base;
            if (reserve(base) && Arrays.stream(offsets).allMatch(offset -> isFree(from + offset))) {
                return base;
            }
        }
        throw new IOException(
                "no free ports between " + FIRST_BASE + " and " + LAST_BASE + ": stop the processes that use them");
    }

    /** @return false where another process has it */
    private static boolean reserve(int base) throws IOException {
        if (RESERVED.containsKey(base)) {
            return true;
        }
        final ServerSocket socket = new ServerSocket();
        try {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), base + STEP - 1));
        } catch (IOException e) {
            socket.close();
            return false;
        }
        RESERVED.put(base, socket);
        return true;
    }

    /** For TCP and for UDP. */
    private static boolean isFree(int port) {
        final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        try (ServerSocket tcp = new ServerSocket();
                DatagramSocket udp = new DatagramSocket(address)) {
            tcp.bind(address);
            return udp.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
