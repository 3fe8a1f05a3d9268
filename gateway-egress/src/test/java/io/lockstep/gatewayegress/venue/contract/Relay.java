package io.lockstep.gatewayegress.venue.contract;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.CloseHelper;

/** A TCP relay in front of a venue, with which a test loses responses and cuts connections in any protocol. */
final class Relay implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private volatile boolean dropsResponses;

    Relay(int venuePort) throws IOException {
        Thread.startVirtualThread(() -> accept(venuePort));
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + server.getLocalPort());
    }

    /** Until the next {@link #cut}, requests reach the venue and nothing comes back. */
    void dropResponses() {
        dropsResponses = true;
    }

    /** Closes all connections; new ones work. */
    void cut() {
        for (final Socket socket : List.copyOf(sockets)) {
            CloseHelper.quietClose(socket);
            sockets.remove(socket);
        }
        dropsResponses = false;
    }

    private void accept(int venuePort) {
        try {
            while (true) {
                final Socket client = server.accept();
                final Socket venue = new Socket(InetAddress.getLoopbackAddress(), venuePort);
                sockets.addAll(List.of(client, venue));
                Thread.startVirtualThread(() -> copy(client, venue, false));
                Thread.startVirtualThread(() -> copy(venue, client, true));
            }
        } catch (IOException _) {
            // The relay was closed.
        }
    }

    private void copy(Socket from, Socket to, boolean isResponse) {
        final byte[] buffer = new byte[16 * 1024];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            for (int length; (length = from.getInputStream().read(buffer)) >= 0; ) {
                if (!(isResponse && dropsResponses)) {
                    to.getOutputStream().write(buffer, 0, length);
                }
            }
        } catch (IOException _) {
            // One side has closed, and now both have.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        cut();
    }
}
