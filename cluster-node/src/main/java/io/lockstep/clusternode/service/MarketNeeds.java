package io.lockstep.clusternode.service;

import io.lockstep.codecs.outbox.DataNeed;
import io.lockstep.codecs.outbox.MarketDataNeedsEncoder;
import io.lockstep.codecs.outbox.MessageHeaderEncoder;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.IdleShards;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.bot.BotKind;
import io.lockstep.statemachine.engine.bot.BotStrategy;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.order.Triggers;
import io.lockstep.statemachine.engine.portfolio.BarPeriod;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.engine.portfolio.StrategyPortfolio;
import io.lockstep.statemachine.engine.risk.DiskSpace;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.hosting.HostedStrategy;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.PortfolioStrategy;
import java.util.BitSet;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjIntConsumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/** Derives from the engine's strategies, orders and positions which market data each instrument needs. It only reads the state. */
public final class MarketNeeds {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    /** The dashboard and the connectors build one-minute bars of every instrument. */
    private static final int MINUTE_SECONDS = 60;

    /** A feed that reduces data refreshes a book only once a second. */
    private static final long MIN_STALE_AFTER_NS = 2 * SECOND_NS;

    /** A message fits the smallest MTU. */
    private static final int INSTRUMENTS_PER_MESSAGE = 200;

    private static final ClassValue<Boolean> HANDLES_QUOTES = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> strategy) {
            try {
                return strategy.getMethod("onQuote", Instrument.class).getDeclaringClass() != PortfolioStrategy.class;
            } catch (NoSuchMethodException | LinkageError _) {
                return true;
            }
        }
    };

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1_024]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final MarketDataNeedsEncoder encoder = new MarketDataNeedsEncoder();
    private final BitSet tickByTick = new BitSet();
    private final BitSet exposed = new BitSet();
    private final BitSet retiredInUse = new BitSet();
    private final Int2IntHashMap barSeconds = new Int2IntHashMap(-1);
    private final BitSet reduced = new BitSet();
    private int uncheckedAdded;

    /** Whether a stop that was added since the last call waits for a price that the feeds would drop as a repetition. */
    public boolean isUrgent(EngineState state) {
        final Triggers triggers = state.triggers();
        if (triggers.uncheckedAdded() == uncheckedAdded) {
            return false;
        }
        uncheckedAdded = triggers.uncheckedAdded();
        int id = reduced.nextSetBit(0);
        while (id >= 0 && !triggers.hasUnchecked(id)) {
            id = reduced.nextSetBit(id + 1);
        }
        return id >= 0;
    }

    /** @param messages takes the buffer and length of each {@code MarketDataNeeds} */
    public void publish(EngineState state, ObjIntConsumer<DirectBuffer> messages) {
        final boolean isDiskFull = state.disks().ofMajority() == DiskSpace.HARDLY_ANY;
        tickByTick.clear();
        exposed.clear();
        retiredInUse.clear();
        barSeconds.clear();
        addShards(state);
        for (int id = 0; id < state.strategies().end(); id++) {
            final StrategySlot slot = state.strategies().find(id);
            if (slot != null && !slot.isRetired()) {
                addStrategy(slot);
            }
        }
        for (SyntheticOrder order = isDiskFull ? state.orders().firstOpen() : null;
                order != null;
                order = state.orders().after(order)) {
            exposed.set(order.shard().instrument().instrumentId());
        }
        for (int first = 0; first < state.books().end(); first += INSTRUMENTS_PER_MESSAGE) {
            encode(state, first, isDiskFull);
            messages.accept(buffer, encoder.limit());
        }
    }

    private void addShards(EngineState state) {
        for (int id = 0; id < state.shards().end(); id++) {
            final Shard shard = state.shards().find(id);
            if (shard != null
                    && (shard.position().lots() != 0 || !shard.owners().areFlat())) {
                exposed.set(shard.instrument().instrumentId());
            }
            if (shard != null && shard.isRetired() && !IdleShards.isDormant(shard)) {
                retiredInUse.set(shard.instrument().instrumentId());
            }
            if (shard != null && shard.limit(RiskLimit.STALE_AFTER_NS) < MIN_STALE_AFTER_NS) {
                tickByTick.set(shard.instrument().instrumentId());
            }
        }
    }

    /** A stopped strategy counts too, so that its data is there when it starts. */
    private void addStrategy(StrategySlot slot) {
        final StrategyPortfolio portfolio = slot.portfolio();
        for (int i = 0; needsTicks(slot) && i < slot.shards().end(); i++) {
            final Shard shard = slot.shards().find(i);
            if (shard != null) {
                tickByTick.set(shard.instrument().instrumentId());
            }
        }
        if (portfolio == null) {
            return;
        }
        for (final PortfolioLeg leg : portfolio.legs()) {
            final int id = leg.shard().instrument().instrumentId();
            if (leg.lots() != 0) {
                exposed.set(id);
            }
            int seconds = barSeconds.getOrDefault(id, MINUTE_SECONDS);
            for (final BarPeriod period : portfolio.periods()) {
                seconds = commonSeconds(seconds, period.lengthNs());
            }
            barSeconds.put(id, seconds);
        }
    }

    private static boolean needsTicks(StrategySlot slot) {
        return switch (slot.strategy()) {
            case HostedStrategy hosted -> HANDLES_QUOTES.get(hosted.strategy().getClass());
            case BotStrategy _ -> !BotKind.isBarsOnly(slot.kind());
            default -> slot.portfolio() == null;
        };
    }

    /** The greatest whole number of seconds that divides both durations; 0 if there is none. */
    private static int commonSeconds(int seconds, long lengthNs) {
        int divisor = seconds;
        while (divisor > 0 && (seconds % divisor != 0 || lengthNs % (divisor * SECOND_NS) != 0)) {
            divisor--;
        }
        return divisor;
    }

    private void encode(EngineState state, int first, boolean isDiskFull) {
        final int end = Math.min(state.books().end(), first + INSTRUMENTS_PER_MESSAGE);
        final MarketDataNeedsEncoder.InstrumentsEncoder group = encoder.wrapAndApplyHeader(buffer, 0, header)
                .logTimeNs(state.clock().nowNs())
                .mandatory((short) (isDiskFull ? 1 : 0))
                .instrumentsCount(end - first);
        for (int id = first; id < end; id++) {
            final Book book = state.books().find(id);
            // The engine deduplicates the trades of redundant feeds by id, which fails if each feed merges different
            // ones.
            final boolean mayMerge = book != null && book.feeds().size() <= 1;
            final DataNeed need = need(state, id, isDiskFull);
            reduced.set(id, need == DataNeed.PRICES || need == DataNeed.NONE);
            group.next().instrumentId(id).need(need).barSeconds((short)
                    (mayMerge ? barSeconds.getOrDefault(id, MINUTE_SECONDS) : 0));
        }
    }

    private DataNeed need(EngineState state, int instrumentId, boolean isDiskFull) {
        final DataNeed prices = state.triggers().hasUnchecked(instrumentId) || retiredInUse.get(instrumentId)
                ? DataNeed.TICKS
                : DataNeed.PRICES;
        if (isDiskFull) {
            return exposed.get(instrumentId) ? prices : DataNeed.NONE;
        }
        return tickByTick.get(instrumentId) ? DataNeed.ALL : prices;
    }
}
