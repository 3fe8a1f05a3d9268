package io.lockstep.edge.view;

import io.lockstep.codecs.outbox.CheckpointDecoder;
import io.lockstep.codecs.outbox.InputAckDecoder;
import io.lockstep.codecs.outbox.InputRejectedDecoder;
import io.lockstep.codecs.outbox.MessageHeaderDecoder;
import io.lockstep.codecs.outbox.OrdersOpenedDecoder;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.edge.model.Fill;
import io.lockstep.edge.model.JournalEntry;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.model.OperationalEvent;
import io.lockstep.edge.model.Order;
import io.lockstep.edge.model.Rejection;
import io.lockstep.edge.model.ShardPosition;
import io.lockstep.gatewayegress.observer.Observer;
import io.lockstep.statemachine.engine.session.Sources;
import io.lockstep.statemachine.wire.EngineHost;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What happened in a cell, beside how it stands now: an observer of its log tells it. Events are made when the entry that led to
 * them is applied as a whole, so nobody sees half of one.
 */
public final class CellHistory implements Observer.Follower {
    private static final Logger LOG = LoggerFactory.getLogger(CellHistory.class);

    /** Edges write into the log under so many numbers, one for each person. */
    public static final int SOURCES = 16;

    /** Outputs from here on are events, those before answers to somebody. */
    private static final int FIRST_EVENT = 30;

    private final int firstSource;
    private final EventLog<Order> orderUpdates = new EventLog<>(Channel.ORDERS.capacity());
    private final EventLog<Fill> fills = new EventLog<>(Channel.FILLS.capacity());
    private final EventLog<ShardPosition> positions = new EventLog<>(Channel.POSITIONS.capacity());
    private final EventLog<Rejection> rejections = new EventLog<>(Channel.DECISIONS.capacity());
    private final EventLog<JournalEntry> journal = new EventLog<>(Channel.JOURNAL.capacity());
    private final EventLog<OperationalEvent> events = new EventLog<>(Channel.EVENTS.capacity());
    private final Orders orders = new Orders();
    private final Market market = new Market();
    private final Earnings earnings = new Earnings();
    private final Outcomes outcomes = new Outcomes();
    private final TradingStatistics statistics = new TradingStatistics();
    private final OrderLatency latency = new OrderLatency();
    private final FeeRates feeRates = new FeeRates();

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final List<DirectBuffer> said = new ArrayList<>();
    private @Nullable EntryReader reader;
    private volatile int leader = -1;
    private volatile Runnable onNews = () -> {};

    /** @param firstSource the first number under which edges write into the log */
    public CellHistory(int firstSource) {
        this.firstSource = firstSource;
    }

    @Override
    public void onOutput(long sessionId, DirectBuffer buffer, int offset, int length) {
        header.wrap(buffer, offset);
        if (isOfInterest(header.templateId(), buffer, offset)) {
            final byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            said.add(new UnsafeBuffer(bytes));
        }
    }

    @Override
    public void onInput(long timeNs, DirectBuffer buffer, int offset, int length) {
        market.onInput(timeNs, buffer, offset, length);
    }

    private boolean isOfInterest(int templateId, DirectBuffer buffer, int offset) {
        if (templateId >= FIRST_EVENT) {
            return templateId != CheckpointDecoder.TEMPLATE_ID;
        }
        if (templateId == PlaceOrderDecoder.TEMPLATE_ID) {
            return true;
        }
        // These begin with the source's number.
        final boolean isAnswer = templateId == InputAckDecoder.TEMPLATE_ID
                || templateId == InputRejectedDecoder.TEMPLATE_ID
                || templateId == OrdersOpenedDecoder.TEMPLATE_ID;
        final int source = isAnswer
                ? buffer.getShort(offset + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN) & 0xFFFF
                : -1;
        return source >= firstSource && source < firstSource + SOURCES;
    }

    @Override
    public void onApplied(EngineHost host) {
        if (reader == null) {
            reader = new EntryReader(this, host.state());
        }
        if (!said.isEmpty()) {
            read(reader, host.position());
        }
        market.onApplied(host.state());
        earnings.onApplied(host.state(), reader.names());
    }

    /** What is open is known again; what happened before is not. */
    @Override
    public void onBegunFromSnapshot(EngineHost host, long position) {
        final EntryReader begun = new EntryReader(this, host.state());
        reader = begun;
        said.clear();
        for (final Channel channel : Channel.values()) {
            channel(channel).reset(host.position());
        }
        orders.clear();
        statistics.reset(host.state().clock().nowNs());
        for (int id = firstSource; id < firstSource + SOURCES; id++) {
            final Sources.Source source = host.state().sources().find(id);
            if (source != null) {
                outcomes.restore(source, host.position());
            }
        }
        try {
            begun.describeOpenOrders();
            earnings.begin(host.state(), begun.names());
        } catch (RuntimeException e) {
            LOG.error("cannot display the snapshot at position {}", host.position(), e);
        }
        onNews.run();
    }

    /** Whoever looks on must not stop the observer, which others need as well. */
    private void read(EntryReader by, long position) {
        try {
            by.read(position, said);
        } catch (RuntimeException e) {
            LOG.error("cannot display the event at position {}", position, e);
        } finally {
            said.clear();
            onNews.run();
        }
    }

    @Override
    public void onNewTerm(long position, long timeNs, long termId, int leaderMemberId) {
        leader = leaderMemberId;
        statistics.onEvent("NewTerm", timeNs);
        events.append(
                position,
                new OperationalEvent(
                        Json.time(timeNs),
                        "NewTerm",
                        "term " + termId + ": member " + leaderMemberId + " is the leader"));
        onNews.run();
    }

    /** Whatever is new was told at once: where much happens, the log's end may not be reached for long. */
    @Override
    public void onCaughtUp(EngineHost host) {}

    /** Is called, on the observer's thread, when there are new events; it must not wait. */
    public void setOnNews(Runnable newOnNews) {
        onNews = newOnNews;
    }

    public EventLog<?> channel(Channel channel) {
        return switch (channel) {
            case ORDERS -> orderUpdates;
            case FILLS -> fills;
            case POSITIONS -> positions;
            case DECISIONS -> rejections;
            case JOURNAL -> journal;
            case EVENTS -> events;
        };
    }

    EventLog<Order> orderUpdates() {
        return orderUpdates;
    }

    public EventLog<Fill> fills() {
        return fills;
    }

    EventLog<ShardPosition> positions() {
        return positions;
    }

    public EventLog<Rejection> rejections() {
        return rejections;
    }

    public EventLog<JournalEntry> journal() {
        return journal;
    }

    public EventLog<OperationalEvent> events() {
        return events;
    }

    public Profits profits() {
        return new Profits(earnings);
    }

    /** Who was elected last; -1 where nobody was yet. */
    public int leader() {
        return leader;
    }

    public int firstSource() {
        return firstSource;
    }

    public Orders orders() {
        return orders;
    }

    public Market market() {
        return market;
    }

    public Earnings earnings() {
        return earnings;
    }

    public Outcomes outcomes() {
        return outcomes;
    }

    TradingStatistics statistics() {
        return statistics;
    }

    OrderLatency latency() {
        return latency;
    }

    public FeeRates feeRates() {
        return feeRates;
    }
}
