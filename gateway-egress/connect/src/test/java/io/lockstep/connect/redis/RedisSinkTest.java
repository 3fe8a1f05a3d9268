package io.lockstep.connect.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.connect.ConnectConfig;
import io.lockstep.connect.SampleEvents;
import io.lockstep.connect.SampleLog;
import io.lockstep.connect.runtime.ConnectorStatus;
import io.lockstep.connect.runtime.ConnectorThread;
import io.lockstep.services.Await;
import io.lockstep.services.ValkeyServer;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

@Tag("slow")
final class RedisSinkTest {
    private final SampleEvents sample = new SampleEvents();
    private final SampleLog log = new SampleLog();

    @AutoClose
    private final ValkeyServer server = new ValkeyServer();

    RedisSinkTest() throws IOException {
        server.start();
        log.append(sample.quote("100"), sample.position("1"), sample.strategy(StrategyState.RUNNING), sample.bar());
        log.append(IntStream.rangeClosed(1, 5)
                .mapToObj(id -> sample.fill(id, "0", "0"))
                .toList());
        log.append(sample.position("-2"), sample.quote("101"));
    }

    private ConnectorThread start(SampleLog source) {
        final ConnectConfig config =
                ConnectConfig.load(null, List.of("redis.url=" + server.url(), "redis.stream-length=3"));
        return new ConnectorThread(RedisSink.connector(Objects.requireNonNull(config.redis()), source));
    }

    private <T> T query(Function<Jedis, T> command) {
        try (Jedis redis = new Jedis(URI.create(server.url()))) {
            return command.apply(redis);
        }
    }

    private Map<String, String> hash(String key) {
        return query(redis -> redis.hgetAll("lockstep:" + key));
    }

    private List<String> stream(String key) {
        return query(redis -> redis.xrange(key, "-", "+")).stream()
                .map(entry -> entry.getFields().toString())
                .toList();
    }

    private void awaitCache(String bid) throws Exception {
        Await.until("the quote", () -> hash("quotes").toString().contains("\"bid\":\"" + bid + '"'));
        assertThat(hash("positions").get("BTCUSDT.usdm#1")).contains("\"quantity\":\"-2\"");
        assertThat(hash("strategies").get("maker")).contains("RUNNING");
        assertThat(stream("lockstep:bars:BTCUSDT.usdm"))
                .singleElement()
                .asString()
                .contains("\"close\":\"60000.10\"");
        assertThat(stream("lockstep:fills").stream().map(fill -> fill.replaceAll(".*\"tradeId\":\"(\\d+)\".*", "$1")))
                .containsExactly("3", "4", "5");
    }

    @Test
    void shouldRefillAfterAFlushADeletedKeyAndARestart() throws Exception {
        try (ConnectorThread _ = start(log)) {
            awaitCache("101");
            query(Jedis::flushAll);
            awaitCache("101");
            query(redis -> redis.del("lockstep:quotes"));
            awaitCache("101");
            server.kill();
            server.start();
            awaitCache("101");
        }
    }

    @Test
    void shouldHandOverToTheStandby() throws Exception {
        try (ConnectorThread first = start(log)) {
            log.awaitCopy(first);
            try (ConnectorThread second = start(log)) {
                Await.until("the standby", () -> second.status().state() == ConnectorStatus.Phase.STANDBY);
                first.stop(); // it can still write one batch
                Await.until("the takeover", () -> second.status().state() != ConnectorStatus.Phase.STANDBY);
                log.append(sample.quote("102"));
                log.awaitCopy(second);
                awaitCache("102");
            }
        }
    }

    @Test
    void shouldDiscardTheCacheOfAnotherCell() throws Exception {
        try (ConnectorThread connector = start(log)) {
            Await.until(
                    "a cursor",
                    () -> connector.status().position() > 0 && query(redis -> redis.exists("lockstep:cursor")));
        }
        final SampleLog other = new SampleLog().ofCell("00000000000000c2");
        other.append(new SampleEvents().fill(9, "0", "0"));
        try (ConnectorThread connector = start(other)) {
            other.awaitCopy(connector);
        }
        assertThat(stream("lockstep:fills")).singleElement().asString().contains("\"tradeId\":\"9\"");
        assertThat(hash("positions")).isEmpty();
    }
}
