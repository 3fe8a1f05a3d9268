package io.lockstep.connect.redis;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lockstep.connect.runtime.Connector;
import io.lockstep.connect.runtime.EventSink;
import io.lockstep.connect.runtime.EventSource;
import io.lockstep.connect.runtime.SinkConnector;
import io.lockstep.connect.runtime.StoredCursor;
import io.lockstep.events.Bar;
import io.lockstep.events.Cursor;
import io.lockstep.events.Event;
import io.lockstep.events.EventJson;
import io.lockstep.events.EventKind;
import io.lockstep.events.Fill;
import io.lockstep.events.PositionUpdated;
import io.lockstep.events.Quote;
import io.lockstep.events.StrategyChanged;
import io.lockstep.events.stream.EventPoller;
import io.lockstep.events.stream.StreamStart;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Jedis;

/**
 * Keeps hashes of the latest state, and capped streams. A lease with a timeout elects one instance. If the cursor is gone, as after a
 * flush, the cache is refilled from the latest snapshot.
 */
public final class RedisSink implements EventSink {
    private static final ObjectMapper JSON = EventJson.newMapper();

    private record Field(String key, String name) {}

    private final RedisSettings settings;
    private final String token = UUID.randomUUID().toString();
    private final String script;
    private final Jedis redis;

    RedisSink(RedisSettings settings) throws IOException {
        this.settings = settings;
        try (InputStream in = Objects.requireNonNull(RedisSink.class.getResourceAsStream("cache.lua"))) {
            script = new String(in.readAllBytes(), UTF_8);
        }
        redis = settings.connect();
    }

    public static Connector connector(RedisSettings settings, EventSource source) {
        final Set<EventKind> kinds = Set.of(
                EventKind.QUOTE, EventKind.POSITION_UPDATED, EventKind.STRATEGY_CHANGED, EventKind.BAR, EventKind.FILL);
        return new SinkConnector("redis", null, kinds, source, () -> new RedisSink(settings));
    }

    private @Nullable Object call(String action, List<String> arguments) {
        final List<String> all = new ArrayList<>(List.of(action, settings.keyPrefix(), token));
        all.addAll(arguments);
        return redis.eval(script, List.of(), all);
    }

    @Override
    public @Nullable StreamStart acquire() throws IOException {
        if (!(call("acquire", List.of()) instanceof String cursor)) {
            return null;
        }
        return cursor.isEmpty()
                ? StreamStart.LATEST_SNAPSHOT
                : JSON.readValue(cursor, StoredCursor.class).resumeOr(StreamStart.LATEST_SNAPSHOT);
    }

    /** A cursor within an entry is not stored: it could point into the initial state, which a resumed stream does not repeat. */
    @Override
    public Transaction prepare(EventPoller.Batch batch) throws IOException {
        final boolean isResumable = batch.cursor().index() == Cursor.END_OF_ENTRY;
        final List<String> arguments = new ArrayList<>(List.of(
                isResumable ? JSON.writeValueAsString(StoredCursor.of(batch)) : "",
                Integer.toString(settings.streamLength())));
        final Map<Field, Event> latest = new LinkedHashMap<>();
        for (final Event event : batch.events()) {
            switch (event) {
                case Quote quote ->
                    latest.put(new Field("quotes", quote.instrument().name()), event);
                case PositionUpdated position ->
                    latest.put(new Field("positions", position.shard().name()), event);
                case StrategyChanged change ->
                    latest.put(new Field("strategies", change.strategy().name()), event);
                case Bar bar ->
                    arguments.addAll(append("bars:" + bar.instrument().name(), event));
                case Fill _ -> arguments.addAll(append("fills", event));
                default -> throw new IllegalArgumentException("the cache has no key for " + EventKind.of(event));
            }
        }
        latest.forEach((field, event) -> arguments.addAll(List.of("HSET", field.key(), field.name(), json(event))));
        return () -> commit(arguments);
    }

    private void commit(List<String> arguments) throws IOException {
        if (call("write", arguments) == null) {
            throw new IOException("keys were flushed or deleted, or the writer lease expired: refilling the cache");
        }
    }

    private static List<String> append(String stream, Event event) {
        return List.of("XADD", stream, event.position() + "-" + event.header().index(), json(event));
    }

    private static String json(Event event) {
        return new String(EventJson.write(event), UTF_8);
    }

    @Override
    public void onUnusableCursor() {
        call("clear", List.of());
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(() -> call("release", List.of()), redis);
    }
}
