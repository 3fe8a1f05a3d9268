package io.lockstep.connect.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.connect.SampleEvents;
import io.lockstep.events.Cursor;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.EventStream;
import io.lockstep.events.stream.EventStreamException;
import io.lockstep.events.stream.StreamStart;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class GapFillingStreamTest {
    private final SampleEvents sample = new SampleEvents();
    private final List<Event> events =
            Stream.generate(() -> (Event) sample.position("1")).limit(6).toList();
    private final List<Event> received = new ArrayList<>();

    private EventStream stream(Consumer<EventListener> body) {
        return new EventStream() {
            @Override
            public void run(EventListener listener) {
                body.accept(listener);
            }

            @Override
            public void close() {}
        };
    }

    private void deliver(EventListener listener, Cursor after, long end) {
        for (final Event event : events) {
            if (event.cursor().compareTo(after) > 0 && event.position() <= end) {
                listener.onEvent(event);
                listener.onEntryEnd(event.position(), event.timeNs());
            }
        }
    }

    /** The live log begins at position 128. */
    private void read(Cursor after, long archiveEnd) throws IOException {
        final EventStream live = stream(listener -> {
            listener.onGap(after.replayFrom(), 128);
            deliver(listener, Cursor.endOf(128), Long.MAX_VALUE);
        });
        new GapFillingStream(
                        live,
                        StreamStart.after(after),
                        (start, end) -> stream(listener -> deliver(listener, start.after(), Math.min(end, archiveEnd))))
                .run(EventListener.of(EventKind.withoutMarketData(), received::add));
    }

    @Test
    void shouldContinueFromTheArchiveAfterTheCursor() throws IOException {
        read(events.get(1).cursor(), 160);
        assertThat(received).isEqualTo(events.subList(2, 6));
    }

    @Test
    void shouldFailIfTheArchiveEndsWithinTheGap() {
        assertThatThrownBy(() -> read(Cursor.START, 64))
                .isInstanceOf(EventStreamException.class)
                .hasMessageContaining("64 to 128");
        assertThat(received).isEqualTo(events.subList(0, 2));
    }
}
