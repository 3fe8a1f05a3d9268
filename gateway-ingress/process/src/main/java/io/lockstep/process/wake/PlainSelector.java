package io.lockstep.process.wake;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.concurrent.TimeUnit;

/** Waits only for a media driver's sockets. */
final class PlainSelector implements SocketSelector {
    /** A busy thread selects once in this many turns. */
    private static final int BUSY_TURNS = 8;

    private final Selector selector;
    private int busyTurns;

    PlainSelector() {
        try {
            selector = Selector.open();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void watch(DatagramChannel socket, Runnable onReadable) throws IOException {
        socket.register(selector, SelectionKey.OP_READ, onReadable);
    }

    @Override
    public void selectWhileBusy() throws IOException {
        if (++busyTurns == BUSY_TURNS) {
            busyTurns = 0;
            selector.selectNow(PlainSelector::onReadable);
        }
    }

    @Override
    public void select(long timeoutNs) throws IOException {
        selector.select(PlainSelector::onReadable, TimeUnit.NANOSECONDS.toMillis(timeoutNs));
    }

    private static void onReadable(SelectionKey key) {
        ((Runnable) key.attachment()).run();
    }

    @Override
    public void wakeUp() {
        selector.wakeup();
    }

    @Override
    public void close() throws IOException {
        selector.close();
    }
}
