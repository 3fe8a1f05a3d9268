package io.lockstep.cell;

import io.lockstep.codecs.Decimals;
import io.lockstep.events.AttemptSent;
import io.lockstep.events.EpochNanos;
import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.Fill;
import io.lockstep.events.NewTerm;
import io.lockstep.events.OrderRejected;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import io.lockstep.events.stream.StreamStart;
import io.lockstep.gatewayegress.observer.LiveEventStream;
import io.lockstep.gatewayegress.observer.ObservedLog;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Position;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.StrategyFactory;
import io.lockstep.statemachine.engine.strategy.StrategyRegistry;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import io.lockstep.statemachine.wire.EngineHost;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.ThirdAssetFees;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Follows a cell's events, and keeps the summary that the demo's screen shows. */
public final class CellObserver implements AutoCloseable {
    private static final int MAX_LINES = 8;
    private static final int MAX_CAUSES = 100_000;
    private static final long PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The engine outputs that the screen lists as text. */
    private static final Set<EventKind> LISTED = Set.of(
            EventKind.ORDER_UPDATED,
            EventKind.FILL,
            EventKind.ORDER_REJECTED,
            EventKind.ANOMALY,
            EventKind.LEASE_CHANGED,
            EventKind.STRATEGY_CHANGED,
            EventKind.TRADING_STATE_CHANGED,
            EventKind.DIFFERENCE_FOUND,
            EventKind.FEED_CHANGED);

    private static final int UNITS = -8;
    private static final int SHOWN_DECIMALS = -2;

    private final LiveEventStream stream;
    private final ArrayDeque<String> decisions = new ArrayDeque<>();
    private final TreeMap<String, Long> rejections = new TreeMap<>();
    private final Map<String, Long> causes = new ConcurrentHashMap<>();
    private final AtomicInteger terms = new AtomicInteger();
    private final int cell;
    private long ordersPlaced;
    private long fills;
    private long viewedNs;
    private volatile CellView view = CellView.NOTHING;

    /**
     * Starts to follow.
     *
     * @param cell the cell number in client order ids
     * @param other shares the stream; may be null
     */
    public CellObserver(
            ObservedLog source,
            String aeronDirectory,
            StrategyFactory strategies,
            int cell,
            @Nullable EventListener other) {
        this.cell = cell;
        stream = new LiveEventStream(source, aeronDirectory, strategies, StreamStart.BEGINNING, null);
        stream.start(other == null ? new Listener() : new Listener().and(other));
    }

    public CellView view() {
        return view;
    }

    /** The number of elections after the first. */
    public int leaderChanges() {
        return Math.max(0, terms.get() - 1);
    }

    /** Receive time of the market data that led to an attempt, by its name at the venue: 0 where none did, null where it is not known. */
    @Nullable
    Long cause(String clientOrderId) {
        return causes.get(clientOrderId);
    }

    private final class Listener implements EventListener {
        private @Nullable EventContext context;

        @Override
        public Set<EventKind> kinds() {
            final Set<EventKind> kinds = EnumSet.of(EventKind.ATTEMPT_SENT, EventKind.NEW_TERM);
            kinds.addAll(LISTED);
            return kinds;
        }

        @Override
        public void onStart(EventContext started) {
            context = started;
        }

        /** The view is computed from the engine's state, so it can continue from a snapshot. */
        @Override
        public void onGap(long from, long to) {}

        @Override
        public void onEvent(Event event) {
            switch (event) {
                case AttemptSent sent when !sent.repeated() -> onSent(sent);
                case Fill _ -> fills++;
                case OrderRejected rejected ->
                    rejections.merge(rejected.reason().name(), 1L, Long::sum);
                case NewTerm term -> {
                    terms.incrementAndGet();
                    list(term.text());
                }
                default -> {}
            }
            if (LISTED.contains(EventKind.of(event))) {
                list(Objects.requireNonNull(context).outputText());
            }
        }

        @Override
        public void onCaughtUp() {
            if (System.nanoTime() - viewedNs > PERIOD_NS) {
                viewedNs = System.nanoTime();
                view = view(Objects.requireNonNull(context).host());
            }
        }
    }

    private void onSent(AttemptSent sent) {
        ordersPlaced++;
        if (causes.size() > MAX_CAUSES) {
            causes.clear();
        }
        causes.put(sent.clientOrderId(cell), EpochNanos.of(sent.causeTime()));
    }

    private void list(String line) {
        decisions.addLast(line);
        if (decisions.size() > MAX_LINES) {
            decisions.removeFirst();
        }
    }

    private CellView view(EngineHost host) {
        final EngineState state = host.state();
        final Map<Integer, Integer> openByShard = new HashMap<>();
        SyntheticOrder order = state.orders().firstOpen();
        for (; order != null; order = state.orders().after(order)) {
            openByShard.merge(order.shard().shardId(), 1, Integer::sum);
        }
        final List<CellView.ShardView> shards = new ArrayList<>();
        int inDoubt = 0;
        for (int id = 0; id < state.shards().end(); id++) {
            final Shard shard = state.shards().find(id);
            if (shard != null) {
                inDoubt += shard.inDoubt();
                shards.add(view(shard, state, openByShard.getOrDefault(id, 0)));
            }
        }
        return new CellView(
                host.position(),
                host.inputCount(),
                state.orders().openCount() + state.orders().backstopCount(),
                inDoubt,
                exiting(state.strategies()),
                ordersPlaced,
                fills,
                host.guard().lastAgreed(Cell.MEMBERS),
                shards,
                List.copyOf(decisions),
                Map.copyOf(rejections));
    }

    private static int exiting(StrategyRegistry strategies) {
        int exiting = 0;
        for (int id = 0; id < strategies.end(); id++) {
            final StrategySlot slot = strategies.find(id);
            exiting += slot != null && slot.state() == StrategyState.EXITING ? 1 : 0;
        }
        return exiting;
    }

    private static CellView.ShardView view(Shard shard, EngineState state, int open) {
        final Names names = new Names(state);
        final Instrument instrument = shard.instrument();
        final Position position = shard.position();
        final long unrealised =
                position.unrealisedUnits(instrument, shard.book().reportedTicks());
        final String unpriced = ThirdAssetFees.unpricedText(state, shard);
        return new CellView.ShardView(
                names.shard(shard.shardId()),
                shard.book().feedState().name(),
                Names.price(instrument, shard.book().bidTicks()),
                Names.price(instrument, shard.book().askTicks()),
                Names.quantity(instrument, position.lots()),
                averagePrice(position, instrument),
                money(position.realisedUnits()),
                unrealised == Money.OVERFLOW ? "?" : money(unrealised),
                money(ThirdAssetFees.allInSettlement(state, shard)) + (unpriced.isEmpty() ? "" : " + " + unpriced),
                open);
    }

    private static String averagePrice(Position position, Instrument instrument) {
        if (position.lots() == 0 || position.costUnits() == 0) {
            return "-";
        }
        final long ticks = instrument.ticksOf(Math.abs(position.costUnits()), Math.abs(position.units()));
        return Names.price(instrument, ticks - ticks % instrument.priceStepTicks());
    }

    /** Truncated to two decimals. */
    private static String money(long units) {
        long shown = units;
        for (int e = UNITS; e < SHOWN_DECIMALS; e++) {
            shown /= 10;
        }
        return Decimals.text(shown, SHOWN_DECIMALS);
    }

    public long position() {
        return stream.position();
    }

    /** Looks at the engine between two entries of the log, on the caller's thread. */
    public <T extends @Nullable Object> T ask(Function<EngineHost, T> question) {
        return stream.ask(question);
    }

    @Override
    public void close() {
        stream.close();
    }
}
