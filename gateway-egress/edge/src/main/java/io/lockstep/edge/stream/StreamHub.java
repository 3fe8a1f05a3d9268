package io.lockstep.edge.stream;

import io.lockstep.edge.http.PerMessageDeflate;
import io.lockstep.edge.model.LogPoint;
import io.lockstep.edge.people.Session;
import io.lockstep.edge.view.CellHistory;
import io.lockstep.edge.view.Channel;
import io.lockstep.edge.view.EventLog.Event;
import io.lockstep.edge.view.Quotes;
import io.lockstep.edge.view.Replica;
import io.lockstep.edge.view.ResumeToken;
import io.lockstep.edge.view.Section;
import io.lockstep.edge.view.Sections;
import io.lockstep.statemachine.wire.EngineHost;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
 * Publishes to all stream connections: events at once, and state at each subscriber's interval. It runs on the connections' event
 * loop, and serialises a message once for all subscribers.
 */
public final class StreamHub {
    static final long TICK_MS = 100;

    private static final Logger LOG = LoggerFactory.getLogger(StreamHub.class);

    private static final long MIN_GATHER_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long MAX_GATHER_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** A round costs a system call for each client, however few its events. Rounds are spaced at this multiple of their duration. */
    private static final int GATHER_FACTOR = 4;

    private static final int EVENTS_PER_MESSAGE = 200;

    private static final int ENDED_ORDERS = 50;
    private static final int LATEST = 100;
    private static final Pattern BOOK = Pattern.compile("book/([0-9]{1,5})");

    private final Replica replica;
    private final CellHistory history;
    private final Sections sections;
    private final EventExecutor loop;
    private final List<StreamConnection> connections = new ArrayList<>();

    /** State messages of the current tick, by channel. */
    private final Map<String, Message> stateMessages = new HashMap<>();

    private final Map<DeliveryKey, Delivery> deliveries = new HashMap<>();
    private final AtomicBoolean isWoken = new AtomicBoolean();
    private final PerMessageDeflate deflate = new PerMessageDeflate();
    private volatile long gatherNs = MIN_GATHER_NS;

    /** @param loop the connections' event loop */
    public StreamHub(Replica replica, CellHistory history, Sections sections, EventExecutor loop) {
        this.replica = replica;
        this.history = history;
        this.sections = sections;
        this.loop = loop;
        history.setOnNews(this::wake);
        loop.scheduleAtFixedRate(this::tick, TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
    }

    /**
     * Creates the handler of one client.
     *
     * @param session is polled, and returns null once the session has ended
     * @param isCompressed whether the client negotiated permessage-deflate
     */
    public StreamConnection connection(Supplier<@Nullable Session> session, boolean isCompressed) {
        return new StreamConnection(this, session, isCompressed ? deflate : null);
    }

    /** Batches the events of the next few milliseconds. */
    private void wake() {
        if (!loop.isShuttingDown() && !isWoken.getAndSet(true)) {
            loop.schedule(this::publishEvents, gatherNs, TimeUnit.NANOSECONDS);
        }
    }

    private void publishEvents() {
        final long startNs = System.nanoTime();
        isWoken.set(false);
        deliveries.clear();
        each(StreamConnection::publishEvents);
        gatherNs = Math.clamp(GATHER_FACTOR * (System.nanoTime() - startNs), MIN_GATHER_NS, MAX_GATHER_NS);
    }

    private void tick() {
        stateMessages.clear();
        deliveries.clear();
        each(StreamConnection::tick);
    }

    /** An error closes only the connection that it occurred in. */
    private void each(Consumer<StreamConnection> action) {
        for (final StreamConnection connection : List.copyOf(connections)) {
            try {
                action.accept(connection);
            } catch (RuntimeException e) {
                LOG.error("closing a stream connection after an error", e);
                connection.disconnect();
            }
        }
    }

    void add(StreamConnection connection) {
        connections.add(connection);
    }

    void remove(StreamConnection connection) {
        connections.remove(connection);
    }

    /** @param after null for a snapshot */
    private record DeliveryKey(Channel channel, @Nullable ResumeToken after, boolean hasMissed) {}

    /**
     * The events after a cursor, as one message. It is cached, because most clients are at the same cursor.
     *
     * @param subscribedNs when the client presented its cursor
     * @return null if some of the events are no longer retained, or the cursor belongs to another history
     */
    @Nullable
    Delivery events(Channel channel, ResumeToken after, long subscribedNs) {
        final long historyId = history.historyId();
        if ((after.historyId() < historyId && after.cursor().position() > 0)
                || history.isUnreachable(after, subscribedNs)) {
            return null;
        } else if (after.historyId() > historyId) {
            return new Delivery(null, after, false); // this edge has not replayed that recovery yet
        }
        final DeliveryKey key = new DeliveryKey(channel, after, false);
        final Delivery known = deliveries.get(key);
        if (known != null) {
            return known;
        }
        final List<? extends Event<?>> events = history.channel(channel).after(after.cursor(), EVENTS_PER_MESSAGE);
        if (events == null) {
            return null;
        }
        final Delivery delivery = events.isEmpty()
                ? new Delivery(null, after, false)
                : new Delivery(
                        Message.of(batch(channel, events, historyId)),
                        new ResumeToken(events.getLast().at(), historyId),
                        events.size() == EVENTS_PER_MESSAGE);
        deliveries.put(key, delivery);
        return delivery;
    }

    private static Messages.Batch<Object> batch(Channel channel, List<? extends Event<?>> events, long historyId) {
        return new Messages.Batch<>(
                channel.text(),
                events.stream()
                        .map(event -> new Messages.Event<Object>(
                                new ResumeToken(event.at(), historyId).toString(),
                                new ResumeToken(event.before(), historyId).toString(),
                                event.data()))
                        .toList());
    }

    /** Accepts any book, because an edge that has just started knows no instrument yet. */
    boolean isStateChannel(String name) {
        return sections.byName().containsKey(name) || BOOK.matcher(name).matches();
    }

    /** The current state of a state channel. */
    Message state(String name) {
        return stateMessages.computeIfAbsent(name, key -> Message.of(replica.ask(host -> state(name, host))));
    }

    private Record state(String name, EngineHost host) {
        final Matcher book = BOOK.matcher(name);
        if (book.matches()) {
            return new Messages.BookUpdate(
                    name, LogPoint.of(host), Quotes.book(host.state(), Integer.parseInt(book.group(1))));
        }
        final Section<?> section = Objects.requireNonNull(sections.byName().get(name), name);
        return new Messages.Update<>(name, LogPoint.of(host), section.reader().apply(host.state()));
    }

    Message heartbeat() {
        return stateMessages.computeIfAbsent(
                "heartbeat", name -> Message.of(new Messages.Heartbeat(name, replica.ask(LogPoint::of))));
    }

    /** The snapshot for a new subscriber. It is cached, because many clients reconnect at once after a restart. */
    Delivery begin(Channel channel, boolean hasMissed) {
        return deliveries.computeIfAbsent(new DeliveryKey(channel, null, hasMissed), _ -> snapshot(channel, hasMissed));
    }

    private Delivery snapshot(Channel channel, boolean hasMissed) {
        return replica.ask(host -> {
            final List<?> rows = channel == Channel.ORDERS
                    ? history.orders().snapshot(ENDED_ORDERS)
                    : history.channel(channel).latest(LATEST);
            final ResumeToken last = new ResumeToken(history.channel(channel).last(), history.historyId());
            return new Delivery(
                    Message.of(new Messages.Snapshot<>(
                            channel.text(), LogPoint.of(host), last.toString(), hasMissed, rows)),
                    last,
                    false);
        });
    }
}
