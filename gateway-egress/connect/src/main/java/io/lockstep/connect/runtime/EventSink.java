package io.lockstep.connect.runtime;

import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventPoller;
import io.lockstep.events.stream.StreamStart;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A connection to a server that stores events together with their cursor. After any exception it is closed and replaced. */
public interface EventSink extends AutoCloseable {
    /** An encoded batch. Transactions are committed in the order in which they were prepared. */
    @FunctionalInterface
    interface Transaction {
        /** Stores the events and the cursor atomically, or throws if this instance is no longer the writer. */
        void commit() throws Exception;
    }

    /**
     * Tries to become the only writer. It is called until it succeeds.
     *
     * @return where to continue, from the cursor on the server; null while another instance is the writer
     */
    @Nullable
    StreamStart acquire() throws Exception;

    /** Shows the engine at the stored cursor. It runs on the stream's thread, and must not use the connection. */
    default void onStart(EventContext context) {}

    /**
     * Encodes a batch. It is called at least once a second, with an empty batch if need be. It must not use the connection, because it
     * can run on another thread while the previous batch is committed.
     */
    Transaction prepare(EventPoller.Batch batch) throws IOException;

    /** The log cannot continue from the stored cursor. Only a cache may discard its content and start again. */
    default void onUnusableCursor() {}

    @Override
    void close();
}
