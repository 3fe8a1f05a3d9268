package io.lockstep.connect.runtime;

import io.lockstep.events.stream.EventStream;
import io.lockstep.events.stream.StreamStart;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Opens streams of one log. */
@FunctionalInterface
public interface EventSource {
    /** @param readerName the name in the members' setting {@code retain.readers}; null does not hold back retention */
    EventStream open(StreamStart start, @Nullable String readerName) throws IOException;
}
