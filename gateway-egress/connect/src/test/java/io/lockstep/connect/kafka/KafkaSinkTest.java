package io.lockstep.connect.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lockstep.connect.ConnectConfig;
import io.lockstep.connect.SampleEvents;
import io.lockstep.connect.SampleLog;
import io.lockstep.connect.SharedKafka;
import io.lockstep.connect.runtime.ConnectorStatus;
import io.lockstep.connect.runtime.ConnectorThread;
import io.lockstep.events.Event;
import io.lockstep.events.EventJson;
import io.lockstep.events.EventKind;
import io.lockstep.events.stream.Fork;
import io.lockstep.services.Await;
import io.lockstep.services.KafkaServer;
import io.lockstep.services.Kcat;
import io.lockstep.statemachine.engine.order.OrderState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class KafkaSinkTest {
    private final SampleEvents sample = new SampleEvents();
    private final SampleLog log = new SampleLog();

    /** Only the topics of these kinds are created, which saves time. */
    private static KafkaEventSettings settings(ConnectConfig config, EventKind... kinds) {
        final KafkaEventSettings all = Objects.requireNonNull(config.kafkaEvents());
        return new KafkaEventSettings(all.kafka(), kinds.length == 0 ? all.kinds() : Set.of(kinds), all.start());
    }

    private ConnectorThread start(KafkaEventSettings settings) {
        return new ConnectorThread(KafkaSink.connector(settings, log));
    }

    private static String json(Event event) {
        return new String(EventJson.write(event), UTF_8);
    }

    private static List<String> values(String topic) throws IOException {
        return SharedKafka.kcat().read(topic).stream().map(Kcat.Message::value).toList();
    }

    @Test
    void shouldPublishEachEventToItsTopicOverTlsAndSasl(@TempDir Path directory) throws Exception {
        final KafkaServer server = SharedKafka.server();
        final Path properties = Files.writeString(directory.resolve("client.properties"), """
            security.protocol=SASL_SSL
            ssl.truststore.location=%1$s
            ssl.truststore.password=%3$s
            sasl.mechanism=PLAIN
            sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="%2$s" password="%3$s";
            """.formatted(
                        server.keyStore(), KafkaServer.USER, KafkaServer.PASSWORD));
        final String[] secure = {
            "kafka.bootstrap-servers=" + server.secureBootstrapServers(),
            "kafka.properties-file=" + properties,
            "kafka.events.market-data=[bars]"
        };
        final List<Event> events = sample.oneOfEach();
        log.append(events);
        log.append(sample.attempt(7, true), sample.quote("1"));
        try (ConnectorThread connector = start(settings(SharedKafka.config("all.", secure)))) {
            log.awaitCopy(connector);
        }
        for (final EventTopic topic : events.stream()
                .map(event -> EventTopic.of(EventKind.of(event)))
                .distinct()
                .toList()) {
            assertThat(values("all." + topic.topicName()))
                    .containsExactlyInAnyOrderElementsOf(events.stream()
                            .filter(event -> EventTopic.of(EventKind.of(event)) == topic)
                            .map(KafkaSinkTest::json)
                            .toList());
        }
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", server.bootstrapServers()))) {
            final ConfigResource cursor = new ConfigResource(ConfigResource.Type.TOPIC, "all.lockstep.events.cursor");
            assertThat(admin.describeConfigs(List.of(cursor))
                            .all()
                            .get()
                            .values()
                            .iterator()
                            .next()
                            .entries())
                    .filteredOn(entry -> !entry.isDefault())
                    .extracting(entry -> entry.name() + "=" + entry.value())
                    .contains("unclean.leader.election.enable=false", "cleanup.policy=compact");
        }
        final Kcat.Message fill =
                SharedKafka.kcat().read("all.evt.trading.fill.v1").getFirst();
        assertThat(fill.key()).isEqualTo("7");
        assertThat(fill.headers()).isEqualTo("event=Fill,version=1");
        assertThat(fill.value())
                .contains("\"cell\":\"00000000000000c1\",\"position\":320,\"index\":0", "\"price\":\"60000.10\"");

        Files.writeString(properties, Files.readString(properties).replace("password=\"", "password=\"wrong-"));
        try (ConnectorThread connector = start(settings(SharedKafka.config("all.", secure)))) {
            Await.until(
                    "the refusal",
                    () -> String.valueOf(connector.status().error()).contains("Authentication failed"));
            assertThat(connector.status().error()).doesNotContain(KafkaServer.PASSWORD);
        }
    }

    @Test
    void shouldAbortAPredecessorsTransactionAndKeepEachOrderInSequence() throws Exception {
        final KafkaEventSettings settings = settings(SharedKafka.config("once."), EventKind.ORDER_UPDATED);
        final Runnable trade = () -> log.append(IntStream.range(0, 500)
                .mapToObj(id -> sample.order(id % 50, OrderState.WORKING))
                .toList());
        trade.run();
        try (ConnectorThread connector = start(settings)) {
            log.awaitCopy(connector);
        }
        try (KafkaProducer<byte[], byte[]> crashed =
                new KafkaClients(settings.kafka()).producer("once.lockstep.events")) {
            crashed.initTransactions();
            crashed.beginTransaction();
            final byte[] cursor = "{\"cell\":\"\",\"position\":99999999,\"index\":0}".getBytes(UTF_8);
            IntStream.range(0, 100)
                    .forEach(_ -> crashed.send(new ProducerRecord<>("once.lockstep.events.cursor", cursor, cursor)));
            crashed.send(new ProducerRecord<>("once.evt.trading.order.v1", cursor));
            crashed.flush();
            trade.run();
            try (ConnectorThread first = start(settings)) {
                log.awaitCopy(first);
                assertThatThrownBy(crashed::commitTransaction).isInstanceOf(KafkaException.class);
                try (ConnectorThread second = start(settings)) {
                    Await.until("the standby", () -> second.status().state() == ConnectorStatus.Phase.STANDBY);
                    first.stop(); // it can still write one batch
                    Await.until("the takeover", () -> second.status().state() != ConnectorStatus.Phase.STANDBY);
                    trade.run();
                    log.awaitCopy(second);
                }
            }
        }
        final Map<String, List<String>> byKey = SharedKafka.kcat().read("once.evt.trading.order.v1").stream()
                .collect(Collectors.groupingBy(
                        Kcat.Message::key, Collectors.mapping(Kcat.Message::value, Collectors.toList())));
        assertThat(byKey)
                .isEqualTo(log.events().stream()
                        .collect(Collectors.groupingBy(
                                EventTopic::key, Collectors.mapping(KafkaSinkTest::json, Collectors.toList()))));
    }

    @Test
    void shouldRefuseTopicsWithRecordsButWithoutACursor() throws Exception {
        final KafkaEventSettings settings = settings(SharedKafka.config("lost."), EventKind.ORDER_UPDATED);
        final KafkaClients clients = new KafkaClients(settings.kafka());
        clients.createMissing(List.of(clients.newTopic("lost.evt.trading.order.v1", 1)));
        try (KafkaProducer<byte[], byte[]> earlier = clients.producer("lost.earlier")) {
            earlier.initTransactions();
            earlier.beginTransaction();
            earlier.send(new ProducerRecord<>("lost.evt.trading.order.v1", "{}".getBytes(UTF_8)));
            earlier.commitTransaction();
        }
        log.append(sample.order(1, OrderState.WORKING));

        try (ConnectorThread connector = start(settings)) {
            Await.until(
                    "the refusal",
                    () -> String.valueOf(connector.status().error()).contains("has no cursor"));
        }
        assertThat(values("lost.evt.trading.order.v1")).containsExactly("{}");
    }

    @Test
    void shouldContinueAReleasedCursorAndMarkAResetInEveryPartition() throws Exception {
        final KafkaEventSettings settings = settings(SharedKafka.config("reset."), EventKind.FILL);
        final List<Event> fills = IntStream.range(0, 4)
                .<Event>mapToObj(id -> sample.fill(id, "0", "0"))
                .toList();
        try (KafkaTransactions released = new KafkaTransactions(settings.kafka(), "lockstep.events", List.of())) {
            Await.until("the election", released::acquire);
            released.commit(
                    List.of(),
                    Map.of(
                            "cell",
                            SampleEvents.CELL,
                            "position",
                            fills.getFirst().position(),
                            "index",
                            Integer.MAX_VALUE));
        }
        log.append(fills.subList(0, 3));
        try (ConnectorThread connector = start(settings)) {
            log.awaitCopy(connector);
        }
        final Fork fork = log.restore(2);
        log.append(fills.getLast());
        try (ConnectorThread connector = start(settings)) {
            log.awaitCopy(connector);
        }

        final List<String> records = values("reset.evt.trading.fill.v1");
        final List<String> markers = records.stream()
                .filter(each -> each.startsWith("{\"event\":\"LogReset\""))
                .toList();
        assertThat(markers)
                .hasSize(settings.kafka().partitions())
                .allMatch(each -> each.contains("\"position\":" + fork.position() + ","));
        assertThat(records)
                .hasSize(markers.size() + 3)
                .containsSubsequence(json(fills.get(1)), json(fills.get(2)), markers.getFirst(), json(fills.get(3)));
        try (KafkaSink sink = new KafkaSink(settings)) {
            Await.until("the election", () -> sink.acquire() != null);
            assertThat(sink.lastFork()).isEqualTo(fork);
        }
    }
}
