package io.lockstep.clusternode.peers;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves a member's {@link Profile} over UDP, and requests those of others. It uses UDP because the status port may be local only. */
public final class ProfilePort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ProfilePort.class);
    private static final byte[] REQUEST = "lockstep-profile?".getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_DATAGRAM = 65_507;
    private static final int TIMEOUT_MS = 400;
    private static final int TRIES = 2;

    private final DatagramSocket socket;
    private final Thread thread;

    public ProfilePort(InetSocketAddress address, Supplier<Profile> profile) throws IOException {
        socket = new DatagramSocket(address);
        thread = Thread.ofPlatform().daemon().name("profile-port").start(() -> serve(profile));
    }

    private void serve(Supplier<Profile> profile) {
        while (!socket.isClosed()) {
            try {
                final DatagramPacket request = new DatagramPacket(new byte[REQUEST.length], REQUEST.length);
                socket.receive(request);
                if (Arrays.equals(request.getData(), REQUEST)) {
                    final byte[] response = profile.get().encode();
                    socket.send(new DatagramPacket(response, response.length, request.getSocketAddress()));
                }
            } catch (IOException e) {
                LOG.debug("profile request failed: {}", e.toString());
            }
        }
    }

    /** Null if the member is down, unreachable, or runs a build without this port. */
    public static @Nullable Profile request(InetSocketAddress member) {
        for (int attempt = 0; attempt < TRIES && !member.isUnresolved(); attempt++) {
            try (DatagramSocket client = new DatagramSocket()) {
                client.setSoTimeout(TIMEOUT_MS);
                client.connect(member);
                client.send(new DatagramPacket(REQUEST, REQUEST.length));
                final DatagramPacket response = new DatagramPacket(new byte[MAX_DATAGRAM], MAX_DATAGRAM);
                client.receive(response);
                return Profile.decode(Arrays.copyOf(response.getData(), response.getLength()));
            } catch (IOException | java.io.UncheckedIOException e) {
                LOG.debug("no profile from {}: {}", member, e.toString());
            }
        }
        return null;
    }

    /** Waits for the serving thread, which holds the port until it leaves {@code receive}. */
    @Override
    public void close() {
        socket.close();
        CloseHelper.quietClose(() -> thread.join(TIMEOUT_MS));
    }
}
