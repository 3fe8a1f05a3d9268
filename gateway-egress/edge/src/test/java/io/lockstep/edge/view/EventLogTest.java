package io.lockstep.edge.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.edge.view.EventLog.Event;
import io.lockstep.events.Cursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class EventLogTest {
    private static final int REMEMBERED = 50;

    /** Whoever goes on where it stopped gets each event once and in order, or is told that some are forgotten. */
    @Test
    void shouldGoOnWhereAReaderStopped() {
        for (int seed = 0; seed < 200; seed++) {
            final Random random = new Random(seed);
            final EventLog<Long> log = new EventLog<>(REMEMBERED);
            final List<Cursor> all = new ArrayList<>();
            Cursor place = EventLog.START;
            int read = 0;
            long position = 0;
            for (int step = 0; step < 100; step++) {
                position += random.nextInt(3) * 32L;
                for (int i = random.nextInt(3); i > 0 && position > 0; i--) {
                    log.append(position, position);
                    all.add(log.last());
                }
                final List<Event<Long>> news = log.after(place, 1 + random.nextInt(5));
                if (news == null) {
                    assertThat(all.size() - read).isGreaterThan(REMEMBERED);
                    place = log.last();
                    read = all.size();
                    continue;
                }
                for (final Event<Long> event : news) {
                    assertThat(event.at()).isEqualTo(all.get(read));
                    assertThat(event.before()).isEqualTo(read == 0 ? EventLog.START : all.get(read - 1));
                    read++;
                    place = event.at();
                }
            }
        }
    }

    @Test
    void shouldPageBackwards() {
        final EventLog<Integer> log = new EventLog<>(REMEMBERED);
        for (int i = 1; i <= 60; i++) {
            log.append(i, i);
        }
        assertThat(log.latest(20)).startsWith(41).endsWith(60);
        final List<Event<Integer>> older =
                log.newest(new Cursor(41, 0), data -> true, 100).reversed();
        assertThat(older).extracting(Event::data).startsWith(11).endsWith(40);
        assertThat(log.newest(older.getFirst().at(), data -> true, 100)).isEmpty();
    }

    @Test
    void shouldReadPlaces() {
        assertThat(ResumeToken.parse("128.3")).isEqualTo(new ResumeToken(new Cursor(128, 3), 0));
        assertThat(ResumeToken.parse("128")).isEqualTo(new ResumeToken(Cursor.endOf(128), 0));
        final Random random = new Random(1);
        for (int i = 0; i < 1_000; i++) {
            final ResumeToken token = new ResumeToken(
                    new Cursor(random.nextLong(1L << 59), random.nextBoolean() ? Cursor.END_OF_ENTRY : i),
                    random.nextBoolean() ? 0 : random.nextLong(1L << 53));
            assertThat(ResumeToken.parse(token.toString())).isEqualTo(token);
        }
        for (final String text : List.of("", "-1", "1.", "1.2.3.4", "1.9999999999", "x", "9999999999999999999")) {
            assertThat(ResumeToken.parse(text)).as(text).isNull();
        }
    }
}
