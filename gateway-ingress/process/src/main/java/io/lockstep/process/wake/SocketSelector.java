package io.lockstep.process.wake;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.DatagramChannel;

/** How a {@link SocketSleeper} waits for packets. Only the sleeper's thread selects. */
public interface SocketSelector extends Closeable {
    /** May be called on any thread. The action runs during each selection in which the socket has a packet. */
    void watch(DatagramChannel socket, Runnable onReadable) throws IOException;

    /** Called after each turn that had work. It does not wait. */
    void selectWhileBusy() throws IOException;

    void select(long timeoutNs) throws IOException;

    /** Ends the current or the next {@link #select}, from any thread. */
    void wakeUp();
}
