package io.lockstep.connect.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.connect.SampleEvents;
import io.lockstep.events.Event;
import io.lockstep.events.EventJson;
import io.lockstep.events.PositionUpdated;
import io.lockstep.events.ShardRef;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class EventWriterTest {
    @Test
    void shouldWriteTheSameBytesAsEventJson() throws IOException {
        final SampleEvents sample = new SampleEvents();
        final List<Event> events = new ArrayList<>(sample.oneOfEach());
        events.addAll(sample.at("2026-01-31T12:00:00.000450Z").oneOfEach());
        for (final String name : List.of("Käufe \"1\"\n", "\uD83D\uDE00", "x".repeat(20_000))) {
            final ShardRef shard = new ShardRef(SampleEvents.SHARD.id(), name, 1, SampleEvents.BTC);
            final BigDecimal amount = new BigDecimal("1E-9");
            events.add(new PositionUpdated(sample.next(), shard, amount, amount, amount, amount, amount, amount));
        }
        final EventWriter writer = new EventWriter();

        assertThat(events).allSatisfy(event -> assertThat(writer.write(event)).isEqualTo(EventJson.write(event)));
    }
}
