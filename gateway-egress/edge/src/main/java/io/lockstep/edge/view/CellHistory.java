package io.lockstep.edge.view;

import io.lockstep.edge.inbox.Inbox;
import io.lockstep.edge.model.Fill;
import io.lockstep.edge.model.JournalEntry;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.model.OperationalEvent;
import io.lockstep.edge.model.Order;
import io.lockstep.edge.model.Rejection;
import io.lockstep.edge.model.ShardPosition;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.InputResult;
import io.lockstep.events.MarketTrade;
import io.lockstep.events.NewTerm;
import io.lockstep.events.StrategyChanged;
import io.lockstep.events.pnl.PnlAttribution;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.session.Sources;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The edge's view of what happened in a cell, built from the shared events. The events of a log entry are applied together at its end,
 * so no client sees half of an entry.
 */
public final class CellHistory implements EventListener {
    private static final Logger LOG = LoggerFactory.getLogger(CellHistory.class);
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    /** The number of source IDs under which edges write to the log, one for each principal. */
    public static final int SOURCES = 16;

    /** The history's own fields in the store. */
    record Origin(long sinceNs, int leader) {}

    private final int firstSource;
    private final EventLog<Order> orderUpdates = new EventLog<>(Channel.ORDERS.capacity());
    private final EventLog<Fill> fills = new EventLog<>(Channel.FILLS.capacity());
    private final EventLog<ShardPosition> positions = new EventLog<>(Channel.POSITIONS.capacity());
    private final EventLog<Rejection> rejections = new EventLog<>(Channel.DECISIONS.capacity());
    private final EventLog<JournalEntry> journal = new EventLog<>(Channel.JOURNAL.capacity());
    private final EventLog<OperationalEvent> events = new EventLog<>(Channel.EVENTS.capacity());
    private final Orders orders = new Orders();
    private final Trades trades = new Trades();
    private final Market market = new Market();
    private final PnlAttribution attribution = new PnlAttribution();
    private final Profits profits = new Profits(attribution);
    private final Outcomes outcomes = new Outcomes();
    private final TradingStatistics statistics = new TradingStatistics();
    private final OrderLatency latency = new OrderLatency();
    private final FeeRates feeRates = new FeeRates();
    private final Inbox inbox = new Inbox();
    private final List<Event> entryEvents = new ArrayList<>();
    private @Nullable EventContext context;
    private @Nullable RecordedValues recorded;
    private @Nullable StrategyLogs strategyLogs;
    private volatile int leader = -1;
    private volatile long historyId;
    private volatile long position;
    private volatile long timeNs;
    private volatile long sinceNs;
    private boolean isInEntry;
    private volatile Runnable onNews = () -> {};

    /** @param firstSource the first source ID under which edges write to the log */
    public CellHistory(int firstSource) {
        this.firstSource = firstSource;
    }

    @Override
    public Set<EventKind> kinds() {
        final Set<EventKind> kinds = EventKind.notices();
        kinds.addAll(attribution.kinds());
        kinds.addAll(inbox.kinds());
        kinds.addAll(EntryProjector.KINDS);
        kinds.add(EventKind.MARKET_TRADE);
        return kinds;
    }

    /** A snapshot restores the open orders and the outcomes of commands, but no earlier events. */
    @Override
    public void onStart(EventContext started) {
        context = started;
        historyId = started.state().orders().firstSafeId();
        entryEvents.clear();
        attribution.onStart(started);
        inbox.onStart(started);
        trades.onStart(started);
        recorded = new RecordedValues(started.state());
        started.addTrace(recorded);
        strategyLogs = new StrategyLogs(started.state());
        started.addTrace(strategyLogs);
        position = started.position();
        isInEntry = false;
        if (started.position() == 0) {
            return;
        }
        sinceNs = started.state().clock().nowNs();
        for (final Channel channel : Channel.values()) {
            channel(channel).reset(started.position());
        }
        orders.clear();
        statistics.reset(started.state().clock().nowNs());
        for (int id = firstSource; id < firstSource + SOURCES; id++) {
            final Sources.Source source = started.state().sources().find(id);
            if (source != null) {
                outcomes.restore(source, started.position());
            }
        }
        project(started, EntryProjector::restoreOpenOrders);
    }

    /** The stream continues from a snapshot, and clients that missed events are sent a snapshot of their channel. */
    @Override
    public void onGap(long from, long to) {}

    @Override
    public void onEntryStart(long position, long timeNs) {
        isInEntry = true;
        attribution.onEntryStart(position, timeNs);
        inbox.onEntryStart(position, timeNs);
    }

    @Override
    public void onEvent(Event event) {
        if (!isInEntry) {
            return; // a description of the snapshot's state
        }
        attribution.onEvent(event);
        inbox.onEvent(event);
        updateTrades(event);
        switch (event) {
            case MarketTrade trade ->
                market.onTrade(Objects.requireNonNull(context).state(), trade);
            case InputResult result -> {
                if (result.sourceId() >= firstSource && result.sourceId() < firstSource + SOURCES) {
                    entryEvents.add(result);
                }
            }
            case NewTerm term -> {
                leader = term.leaderMemberId();
                entryEvents.add(term);
            }
            case StrategyChanged changed -> {
                strategyLogs().onLog(changed.strategy().id(), Shard.NONE, "the strategy is " + changed.state());
                entryEvents.add(changed);
            }
            default -> entryEvents.add(event);
        }
    }

    @Override
    public void onEntryEnd(long position, long timeNs) {
        final EventContext current = Objects.requireNonNull(context);
        historyId = current.state().orders().firstSafeId();
        if (timeNs / HOUR_NS != this.timeNs / HOUR_NS) {
            recorded().dropRetired();
        }
        this.position = position;
        this.timeNs = timeNs;
        if (!entryEvents.isEmpty()) {
            project(current, projector -> projector.apply(entryEvents));
            entryEvents.clear();
        }
        inbox.onEntryEnd(position, timeNs);
        market.onApplied(current.state());
        profits.sample(current.state());
    }

    /** An error in the view must not stop the observer, which also reports the outcomes of commands. */
    private void project(EventContext current, Consumer<EntryProjector> step) {
        try {
            step.accept(new EntryProjector(this, current));
        } catch (RuntimeException e) {
            LOG.error("cannot display the events at log position {}", current.position(), e);
        }
        onNews.run();
    }

    private void updateTrades(Event event) {
        try {
            trades.onEvent(Objects.requireNonNull(context).state(), event);
        } catch (RuntimeException e) {
            LOG.error("cannot update the trades at log position {}", event.position(), e);
        }
    }

    /** Sets the callback for new events. It runs on the observer's thread, and must not block. */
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

    /** 0 at first, and higher after each recovery, also if the same backup is restored again: the first order ID after it. */
    public long historyId() {
        return historyId;
    }

    /** Whether a cursor that a client presented at this time should have been reached by now, and so belongs to another log. */
    public boolean isUnreachable(ResumeToken token, long presentedNs) {
        return timeNs > presentedNs + StreamStart.CLOCK_TOLERANCE_NS
                && (token.historyId() > historyId || token.cursor().position() > position);
    }

    /** The end of the last entry that was applied. */
    public long position() {
        return position;
    }

    /** Null if the history is complete; otherwise it lacks events from before this time. */
    public @Nullable Instant since() {
        return sinceNs == 0 ? null : Json.time(sinceNs);
    }

    Origin origin() {
        return new Origin(sinceNs, leader);
    }

    void restore(Origin origin) {
        sinceNs = origin.sinceNs;
        leader = origin.leader;
        onNews.run();
    }

    /** The member that was elected last; -1 before the first election. */
    public int leader() {
        return leader;
    }

    public int firstSource() {
        return firstSource;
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

    public Inbox inbox() {
        return inbox;
    }

    public Orders orders() {
        return orders;
    }

    public Trades trades() {
        return trades;
    }

    /** Exists once the stream has started. */
    public RecordedValues recorded() {
        return Objects.requireNonNull(recorded);
    }

    /** Exists once the stream has started. */
    public StrategyLogs strategyLogs() {
        return Objects.requireNonNull(strategyLogs);
    }

    public Market market() {
        return market;
    }

    public Profits profits() {
        return profits;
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
