package io.lockstep.statemachine.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class SeenIdsTest {
    @Test
    void shouldRememberTheLatestInTheOrderTheyCame() {
        final Random random = new Random(1);
        final SeenIds ids = new SeenIds();
        final Deque<Long> model = new ArrayDeque<>();
        long forgotten = 0;
        for (int i = 0; i < 10_000; i++) {
            final long id = 1 + random.nextLong(1_000_000);
            if (ids.contains(id)) {
                assertThat(model).contains(id);
                continue;
            }
            ids.add(id, 100);
            model.addLast(id);
            if (model.size() > 100) {
                forgotten = Math.max(forgotten, model.removeFirst());
            }
            assertThat(ids.size()).isEqualTo(model.size());
            assertThat(ids.forgotten()).isEqualTo(forgotten);
        }
        final Iterator<Long> expected = model.iterator();
        for (int age = 0; age < ids.size(); age++) {
            assertThat(ids.id(age)).isEqualTo(expected.next());
        }
    }

    /** A trade may have been missed, and later ones told. */
    @Test
    void shouldHaveTheLatestReadAgain() {
        final SeenIds ids = new SeenIds();
        for (int id = 1; id <= 256; id++) {
            ids.add(id, 512);
        }
        assertThat(ids.pickUp()).isZero();
        ids.add(1_000, 512);
        ids.add(900, 512);
        assertThat(ids.pickUp()).isEqualTo(2);
        for (int id = 301; id <= 1_600; id++) {
            if (!ids.contains(id)) {
                ids.add(id, 512);
            }
        }
        assertThat(ids.forgotten()).isEqualTo(1_088);
        assertThat(ids.pickUp()).isEqualTo(1_344);
    }

    /** What is read again must be known: an id that came early, and is forgotten, is not read again. */
    @Test
    void shouldNotHaveReadAgainWhatItForgot() {
        final SeenIds ids = new SeenIds();
        ids.add(10_000, 512);
        for (int id = 1; id <= 512; id++) {
            ids.add(id, 512);
        }
        assertThat(ids.pickUp()).isEqualTo(10_000);
    }

    /** Gateways die at random points of a history with bursts of up to 1,500 fills in one millisecond. */
    @Test
    void shouldBookUnorderedIdsOnceAcrossTakeovers() {
        for (int seed = 0; seed < 10; seed++) {
            final Random random = new Random(seed);
            final SeenIds seen = new SeenIds();
            final List<long[]> history = new ArrayList<>();
            final List<Long> booked = new ArrayList<>();
            long timeNs = 1_800_000_000_000_000_000L;
            for (int burst = 0; burst < 12; burst++) {
                timeNs += random.nextLong(3 * SeenIds.OVERLAP_NS);
                for (int i = random.nextInt(random.nextBoolean() ? 5 : 1_500); i >= 0; i--) {
                    history.add(new long[] {random.nextLong(1, Long.MAX_VALUE), timeNs});
                }
                Collections.shuffle(history, random);
                history.sort(Comparator.comparingLong(fill -> fill[1]));
                final long cursor = seen.pickUp();
                for (final long[] fill :
                        history.subList(0, burst == 11 ? history.size() : random.nextInt(history.size()))) {
                    if (fill[1] > cursor && !seen.contains(fill[0])) {
                        seen.addTimed(fill[0], fill[1], 512);
                        booked.add(fill[0]);
                    }
                }
            }
            assertThat(booked.stream().sorted().toList())
                    .as("seed %d", seed)
                    .isEqualTo(history.stream().map(fill -> fill[0]).sorted().toList());
            assertThat(seen.size()).isLessThan(history.size());
        }
    }
}
