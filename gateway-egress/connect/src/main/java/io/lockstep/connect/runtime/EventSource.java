package io.lockstep.connect.runtime;

import io.lockstep.events.stream.EventStream;
import io.lockstep.events.stream.Fork;
import io.lockstep.events.stream.StreamStart;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Opens streams of one log. */
@FunctionalInterface
public interface EventSource {
    /** @param readerName the name in the members' setting {@code retain.readers}; null does not hold back retention */
    EventStream open(StreamStart start, @Nullable String readerName) throws IOException;

    /** Returns when no power failure can lose the log up to this position. Files are durable already. */
    default void awaitDurable(long position) throws IOException, InterruptedException {}

    /** The point at which the log diverges from the history of a cursor; empty if it does not, or that cannot be determined. */
    default Optional<Fork> findFork(StreamStart cursor, @Nullable Fork previous)
            throws IOException, InterruptedException {
        return Optional.empty();
    }
}
