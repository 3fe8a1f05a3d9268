package io.lockstep.codecs;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Allocates ports on this machine, for demos, benchmarks and tests. A port is unbound until its server has started, and again after a
 * kill. So this JVM reserves a whole block against other processes until it exits, by keeping the block's last port open. All blocks are
 * below the ephemeral range, where client sockets could take them. The Python tests reserve blocks in the same way.
 */
public final class FreePorts {
    private static final int FIRST_BASE = 20_000;
    private static final int LAST_BASE = 30_000;
    private static final int STEP = 200;

    private static final int HIGHEST_BASE = 32_400;

    /** The socket that reserves each block, by the block's first port. */
    private static final Map<Integer, ServerSocket> CELL_BLOCKS = new HashMap<>();

    private static final Map<Integer, ServerSocket> SERVER_BLOCKS = new HashMap<>();

    /** Servers take blocks from the top, so that the first cell has the default ports. */
    private static int serverBase = HIGHEST_BASE;

    private static int serverOffset;

    private FreePorts() {}

    /** Returns the first of fewer than 200 adjacent ports for one server. No later call returns any of them. */
    public static synchronized int reserve(int count) throws IOException {
        for (; serverBase >= FIRST_BASE; serverBase -= STEP, serverOffset = 0) {
            while (serverOffset + count < STEP && reserveBlock(SERVER_BLOCKS, serverBase)) {
                final int first = serverBase + serverOffset;
                serverOffset += count;
                if (IntStream.range(first, first + count).allMatch(FreePorts::isFree)) {
                    return first;
                }
            }
        }
        throw noPortsBelow(HIGHEST_BASE + STEP);
    }

    /** Returns the first port of adjacent free blocks, one for each cell. */
    public static int findForCells(int cells) throws IOException {
        return find(IntStream.range(0, cells * STEP)
                .filter(offset -> offset % STEP != STEP - 1)
                .toArray());
    }

    /**
     * Returns a base port at which all offsets are free, and reserves every block that they reach into. This JVM reuses the blocks of a
     * cell that is not running, so start one cell before finding ports for the next.
     */
    public static synchronized int find(int[] offsets) throws IOException {
        for (int base = FIRST_BASE; base < LAST_BASE; base += STEP) {
            // Reserve first: probing a port of another process's block could make that process fail to open it.
            if (reserveBlocks(base, offsets) && areFree(base, offsets)) {
                return base;
            }
        }
        throw noPortsBelow(LAST_BASE);
    }

    private static IOException noPortsBelow(int end) {
        return new IOException(
                "no free ports between " + FIRST_BASE + " and " + end + ": stop the processes that use them");
    }

    private static boolean reserveBlocks(int base, int[] offsets) throws IOException {
        for (final int offset : offsets) {
            if (!reserveBlock(CELL_BLOCKS, base + offset / STEP * STEP)) {
                return false;
            }
        }
        return true;
    }

    private static boolean areFree(int base, int[] offsets) {
        return Arrays.stream(offsets).allMatch(offset -> isFree(base + offset));
    }

    /** @return false if the block is reserved by another process, or for the other purpose */
    private static boolean reserveBlock(Map<Integer, ServerSocket> blocks, int base) throws IOException {
        if (blocks.containsKey(base)) {
            return true;
        }
        final ServerSocket socket = new ServerSocket();
        try {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), base + STEP - 1));
        } catch (IOException e) {
            socket.close();
            return false;
        }
        blocks.put(base, socket);
        return true;
    }

    /** For TCP and for UDP. */
    public static boolean isFree(int port) {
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
