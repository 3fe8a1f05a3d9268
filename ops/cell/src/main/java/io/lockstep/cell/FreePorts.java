package io.lockstep.cell;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Finds free blocks of ports for cells on this machine. A cell opens its ports seconds later, so this JVM reserves each block against
 * other processes by keeping the block's last port open.
 */
public final class FreePorts {
    private static final int FIRST_BASE = 20_000;
    private static final int LAST_BASE = 30_000;
    private static final int STEP = 200;

    private static final Map<Integer, ServerSocket> RESERVED = new ConcurrentHashMap<>();

    private FreePorts() {}

    /** Returns the first port of adjacent free blocks, one for each cell. */
    public static int findForCells(int cells) throws IOException {
        return find(IntStream.range(0, cells * STEP)
                .filter(offset -> offset % STEP != STEP - 1)
                .toArray());
    }

    /** Returns a base port at which all offsets are free, and reserves every block that they reach into. */
    public static int find(int[] offsets) throws IOException {
        for (int base = FIRST_BASE; base < LAST_BASE; base += STEP) {
            // Reserve first: probing a port of another process's block could make that process fail to open it.
            if (reserve(base, offsets) && areFree(base, offsets)) {
                return base;
            }
        }
        throw new IOException(
                "no free ports between " + FIRST_BASE + " and " + LAST_BASE + ": stop the processes that use them");
    }

    private static boolean reserve(int base, int[] offsets) throws IOException {
        for (final int offset : offsets) {
            if (!reserveBlock(base + offset / STEP * STEP)) {
                return false;
            }
        }
        return true;
    }

    private static boolean areFree(int base, int[] offsets) {
        return Arrays.stream(offsets).allMatch(offset -> isFree(base + offset));
    }

    /** @return false if another process has reserved the block */
    private static boolean reserveBlock(int base) throws IOException {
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
