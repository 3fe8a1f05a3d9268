package io.lockstep.clusternode.config;

import io.lockstep.clusternode.NodeConfig;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;

/** Checks that a member's ports are free. Aeron opens some of them lazily, and its error does not name the port. */
public final class PortCheck {
    private static final int FIRST_UDP = 1;
    private static final int LAST_UDP = 5;

    private PortCheck() {}

    /** @throws IOException that names the first port that cannot be opened */
    public static void check(NodeConfig config) throws IOException {
        final MemberAddresses.Address member = config.members().get(config.id());
        for (int offset = FIRST_UDP; offset <= LAST_UDP; offset++) {
            checkUdp(member.host(), member.basePort() + offset);
        }
        final InetSocketAddress http = resolve(config.httpHost(), member.httpPort());
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(http);
        } catch (BindException e) {
            throw inUse("TCP", http, e);
        }
    }

    /** @throws IOException that names it, where it cannot be opened */
    public static void checkUdp(String host, int port) throws IOException {
        final InetSocketAddress address = resolve(host, port);
        try (DatagramSocket socket = new DatagramSocket(address)) {
            socket.getLocalPort();
        } catch (BindException e) {
            throw inUse("UDP", address, e);
        }
    }

    private static InetSocketAddress resolve(String host, int port) throws IOException {
        try {
            return new InetSocketAddress(InetAddress.getByName(host), port);
        } catch (UnknownHostException e) {
            throw new IOException("cannot resolve the host name " + host + " (settings members, backup, http-host)", e);
        }
    }

    private static IOException inUse(String protocol, InetSocketAddress address, BindException why) {
        return new IOException(
                "cannot open " + protocol + " port " + address.getPort() + " at "
                        + address.getAddress().getHostAddress() + ": " + why.getMessage()
                        + ". Another process may be using it, or the address belongs to another machine (settings"
                        + " members, backup, http-host)",
                why);
    }
}
