package io.lockstep.marketfiles.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.codecs.log.Side;
import io.lockstep.marketfiles.events.EventSource;
import io.lockstep.marketfiles.events.Market;
import io.lockstep.marketfiles.events.MarketEvent;
import io.lockstep.marketfiles.events.SourceInstrument;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** More events than fit into memory at once come in the order of time, from wherever they stand. */
final class OrderTest {
    private static final int EVENTS = 5 * Chunk.EVENTS_MAX / 2;
    private static final long STEP_NS = 2_000_000_000;

    /** Trades at given times, each with its time as its number. */
    private static final class Trades implements EventSource {
        private final List<Long> times;
        private final MarketEvent event = new MarketEvent();
        private int next;

        private Trades(List<Long> times) {
            this.times = times;
        }

        @Override
        public List<SourceInstrument> instruments() {
            return List.of(new SourceInstrument("A", Market.UNKNOWN));
        }

        @Override
        public MarketEvent event() {
            return event;
        }

        @Override
        public boolean next() {
            if (next == times.size()) {
                return false;
            }
            event.trade(times.get(next), 0, Side.BUY, times.get(next), 1, 1);
            next++;
            return true;
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    }

    private static List<Long> times() {
        return LongStream.rangeClosed(1, EVENTS).map(i -> i * STEP_NS).boxed().toList();
    }

    private static List<Long> read(List<Long> times, boolean isSorted) throws IOException {
        final List<Long> told = new ArrayList<>();
        try (OrderedSource source = new OrderedSource(new Trades(times), () -> "here", isSorted)) {
            while (source.next()) {
                assertThat(source.event().value(0)).isEqualTo(source.timeNs());
                told.add(source.timeNs());
            }
        }
        return told;
    }

    @Test
    void shouldPassWhatIsInOrder() throws IOException {
        assertThat(read(times(), false)).isEqualTo(times());
        assertThat(read(List.of(), false)).isEmpty();
    }

    @Test
    void shouldSortWhatIsNot() throws IOException {
        assertThat(read(times().reversed(), false)).isEqualTo(times());
        final List<Long> shuffled = new ArrayList<>(times());
        Collections.shuffle(shuffled, new Random(3));
        assertThat(read(shuffled, false)).isEqualTo(times());
    }

    @Test
    void shouldSayWhatStoodTwiceInWhatItSorts() throws IOException {
        final List<Long> twice = new ArrayList<>(times().reversed());
        twice.add(twice.getLast());
        try (OrderedSource source = new OrderedSource(new Trades(twice), () -> "here", false)) {
            int count = 0;
            while (source.next()) {
                count++;
            }
            assertThat(count).isEqualTo(EVENTS);
            assertThat(source.remarks()).containsExactly("skipped duplicate events: 1");
        }
    }

    @Test
    void shouldSayWhereOrderEnds() throws IOException {
        final List<Long> moved = new ArrayList<>(times());
        moved.add(moved.removeFirst());
        assertThatThrownBy(() -> read(moved, false))
                .hasMessageStartingWith("here: time goes back")
                .hasMessageEndingWith("--sort");
        assertThat(read(moved, true)).isEqualTo(times());
    }
}
