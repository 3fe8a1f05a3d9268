package io.lockstep.connect.kafka;

import com.typesafe.config.Config;
import io.lockstep.events.EventKind;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.process.secrets.Secrets;
import java.util.Set;

/** @param start applies if Kafka has no cursor yet */
public record KafkaEventSettings(KafkaSettings kafka, Set<EventKind> kinds, StreamStart start) {
    public static KafkaEventSettings of(Config config, Secrets secrets) {
        final Set<EventKind> kinds = EventKind.withoutMarketData();
        for (final String name : config.getStringList("kafka.events.market-data")) {
            kinds.add(
                    switch (name) {
                        case "bars" -> EventKind.BAR;
                        case "quotes" -> EventKind.QUOTE;
                        case "trades" -> EventKind.MARKET_TRADE;
                        default ->
                            throw new IllegalArgumentException(
                                    "kafka.events.market-data may list bars, quotes and trades, but lists \"" + name
                                            + '"');
                    });
        }
        final String start = config.getString("kafka.events.start");
        return new KafkaEventSettings(
                KafkaSettings.of(config, secrets),
                kinds,
                switch (start) {
                    case "beginning" -> StreamStart.BEGINNING;
                    case "latest-snapshot" -> StreamStart.LATEST_SNAPSHOT;
                    default ->
                        throw new IllegalArgumentException(
                                "kafka.events.start must be beginning or latest-snapshot, but is \"" + start + '"');
                });
    }
}
