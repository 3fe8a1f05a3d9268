package io.lockstep.edge.stream;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.edge.http.Packing;
import io.lockstep.edge.people.Session;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.Channel;
import io.lockstep.edge.view.Cursor;
import io.lockstep.edge.view.EventLog.Event;
import io.lockstep.edge.view.Json;
import io.lockstep.edge.view.Quotes;
import io.lockstep.edge.view.Replica;
import io.lockstep.edge.view.Section;
import io.lockstep.edge.view.Sections;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.market.Book;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells all connections what is new: events at once, figures at the pace that each wants. All of it happens on the thread that
 * moves the connections' bytes; what several want is written once.
 */
public final class StreamHub {
    static final long TICK_MS = 100;

    private static final Logger LOG = LoggerFactory.getLogger(StreamHub.class);

    private static final long GATHER_MS = 5;
    private static final int EVENTS_PER_MESSAGE = 200;

    private static final int ENDED_ORDERS = 50;
    private static final int LATEST = 100;
    private static final Pattern BOOK = Pattern.compile("book/([0-9]{1,5})");

    private final Replica replica;
    private final CellHistory history;
    private final Sections sections;
    private final EventExecutor loop;
    private final List<StreamConnection> connections = new ArrayList<>();

    /** Figures and events that were written since the last time that something was new. */
    private final Map<String, Message> written = new HashMap<>();

    private final Map<Place, Part> parts = new HashMap<>();
    private final AtomicBoolean isWoken = new AtomicBoolean();
    private final Packing packing = new Packing();

    /** @param loop of the connections */
    public StreamHub(Replica replica, CellHistory history, Sections sections, EventExecutor loop) {
        this.replica = replica;
        this.history = history;
        this.sections = sections;
        this.loop = loop;
        history.setOnNews(this::wake);
        loop.scheduleAtFixedRate(this::tick, TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
    }

    /**
     * What speaks with one client.
     *
     * @param session asked now and then; null when it is over
     * @param takesPacked whether messages may be packed
     */
    public StreamConnection connection(Supplier<@Nullable Session> session, boolean takesPacked) {
        return new StreamConnection(this, session, takesPacked ? packing : null);
    }

    /** What comes within the next moment is told together. */
    private void wake() {
        if (!loop.isShuttingDown() && !isWoken.getAndSet(true)) {
            loop.schedule(this::tellEvents, GATHER_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void tellEvents() {
        isWoken.set(false);
        parts.clear();
        each(StreamConnection::tellEvents);
    }

    private void tick() {
        written.clear();
        parts.clear();
        each(StreamConnection::tick);
    }

    /** One that cannot be told its news is cut off, and may come again; the others go on. */
    private void each(Consumer<StreamConnection> told) {
        for (final StreamConnection connection : List.copyOf(connections)) {
            try {
                told.accept(connection);
            } catch (RuntimeException e) {
                LOG.error("closing a stream connection after an error", e);
                connection.cutOff();
            }
        }
    }

    void add(StreamConnection connection) {
        connections.add(connection);
    }

    void remove(StreamConnection connection) {
        connections.remove(connection);
    }

    private record Place(Channel channel, Cursor after) {}

    /** No places of events: whoever begins stands there. */
    private static final Cursor NOTHING = new Cursor(-1, 0);

    private static final Cursor MISSED = new Cursor(-1, 1);

    /**
     * The events behind a place, as one message. Most readers stand at the same place, so it is written once for all.
     *
     * @return null where some of them are forgotten
     */
    @Nullable
    Part events(Channel channel, Cursor after) {
        final Place place = new Place(channel, after);
        final Part known = parts.get(place);
        if (known != null) {
            return known;
        }
        final List<Event> news = history.channel(channel).after(after, EVENTS_PER_MESSAGE);
        if (news == null) {
            return null;
        }
        final Part part = news.isEmpty()
                ? new Part(null, after, false)
                : new Part(new Message(message(channel, news)), news.getLast().at(), news.size() == EVENTS_PER_MESSAGE);
        parts.put(place, part);
        return part;
    }

    private static byte[] message(Channel channel, List<Event> events) {
        return Json.object(json -> {
            json.writeStringField("channel", channel.text());
            json.writeArrayFieldStart("events");
            for (final Event event : events) {
                json.writeStartObject();
                json.writeStringField("at", event.at().toString());
                json.writeStringField("before", event.before().toString());
                json.writeFieldName("data");
                Json.raw(json, event.data());
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }

    /** Whether there are such figures, or will be: an edge that has just started knows no market yet. */
    boolean hasFigures(String name) {
        return sections.byName().containsKey(name) || BOOK.matcher(name).matches();
    }

    /** Null where there is no such market. */
    private static void depth(JsonGenerator json, EngineState state, int instrument) throws IOException {
        final Book book = state.books().find(instrument);
        if (book == null) {
            json.writeNull();
        } else {
            Quotes.depth(json, book, state.clock().nowNs());
        }
    }

    /** Figures as they are now, as a message. */
    Message figures(String name) {
        return written.computeIfAbsent(name, key -> {
            final Matcher book = BOOK.matcher(name);
            final Section section = book.matches()
                    ? (json, state, names) -> depth(json, state, Integer.parseInt(book.group(1)))
                    : sections.byName().get(name);
            if (section == null) {
                throw new IllegalArgumentException("no figures " + name);
            }
            final String rest = new String(sections.describe(section), StandardCharsets.UTF_8).substring(1);
            return new Message(("{\"channel\":\"" + name + "\"," + rest).getBytes(StandardCharsets.UTF_8));
        });
    }

    /** That there was nothing else to say. */
    Message heartbeat() {
        return written.computeIfAbsent(
                "",
                key -> new Message(replica.ask(host -> Json.object(json -> {
                    json.writeStringField("channel", "heartbeat");
                    Sections.place(json, host);
                }))));
    }

    /** What a reader of events begins with, and behind which event it goes on. Many may come at once, as when the edge was away. */
    Part begin(Channel channel, boolean hasMissed) {
        return parts.computeIfAbsent(
                new Place(channel, hasMissed ? MISSED : NOTHING), place -> snapshot(channel, hasMissed));
    }

    private Part snapshot(Channel channel, boolean hasMissed) {
        return replica.ask(host -> {
            final List<byte[]> values = switch (channel) {
                case ORDERS -> history.orders().snapshot(ENDED_ORDERS);
                default ->
                    history.channel(channel).latest(LATEST).stream()
                            .map(Event::data)
                            .toList();
            };
            final var last = history.channel(channel).last();
            final byte[] message = Json.object(json -> {
                json.writeStringField("channel", channel.text());
                Sections.place(json, host);
                json.writeStringField("at", last.toString());
                json.writeBooleanField("hasMissed", hasMissed);
                json.writeArrayFieldStart("snapshot");
                for (final byte[] value : values) {
                    Json.raw(json, value);
                }
                json.writeEndArray();
            });
            return new Part(new Message(message), last, false);
        });
    }
}
