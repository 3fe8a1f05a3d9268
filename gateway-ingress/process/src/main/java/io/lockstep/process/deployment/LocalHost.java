package io.lockstep.process.deployment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Optional;

/** This machine's addresses. */
public final class LocalHost {
    /** Any port will do, because no packet is sent. */
    private static final int DISCARD_PORT = 9;

    private LocalHost() {}

    /** Whether a host name or address is this machine's. False if the name does not resolve. */
    public static boolean owns(String host) {
        try {
            final InetAddress address = InetAddress.getByName(host);
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException _) {
            return false;
        }
    }

    /** This machine's address on the route to the first of these hosts that resolves and has a route. */
    public static Optional<String> addressTowards(List<String> hosts) {
        for (final String host : hosts) {
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.connect(new InetSocketAddress(InetAddress.getByName(host), DISCARD_PORT));
                if (!socket.getLocalAddress().isAnyLocalAddress()) {
                    return Optional.of(socket.getLocalAddress().getHostAddress());
                }
            } catch (IOException | UncheckedIOException _) {
                // the next host may be reachable
            }
        }
        return Optional.empty();
    }
}
