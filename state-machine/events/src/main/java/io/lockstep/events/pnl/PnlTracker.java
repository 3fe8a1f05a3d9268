package io.lockstep.events.pnl;

import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.Fill;
import io.lockstep.events.PositionUpdated;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.ThirdAssetFees;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reports each change of a shard's PnL with the strategy that it belongs to, as {@link ShardParts} divides it. The shared part belongs to
 * the operator, or below behaviour level 9 to its last trader. How often positions are revalued does not change the sums.
 */
public final class PnlTracker implements EventListener {
    /** Receives changes, which may be zero. The asset is the shard's settlement asset, or that of a fee without a price. */
    @FunctionalInterface
    public interface Sink {
        void onChange(Shard shard, String strategy, String asset, Pnl change);
    }

    /** The state that the engine's snapshot lacks, by shard id. */
    public record State(Map<Integer, ShardState> shards, Map<Integer, String> lastTraders) {}

    /** @param unrealised the unrealised PnL that has been reported, by owner */
    public record ShardState(@Nullable String sharedTrader, Map<Integer, Long> unrealised) {}

    private static final class Tracked {
        private final Shard shard;
        private ShardParts parts;
        private @Nullable String sharedTrader;

        /** The unrealised PnL that has been reported, by owner. */
        private Map<Integer, Long> unrealised = Map.of();

        Tracked(Shard shard) {
            this.shard = shard;
            parts = ShardParts.empty(shard);
        }
    }

    private final Sink sink;
    private final Map<Integer, Tracked> shards = new TreeMap<>();
    private final Map<Integer, String> lastTraders = new HashMap<>();
    private ThirdAssetFees thirdAssetFees = new ThirdAssetFees();
    private @Nullable EventContext context;

    /** The order of the fill whose booking comes next. */
    private @Nullable SyntheticOrder filled;

    public PnlTracker(Sink sink) {
        this.sink = sink;
    }

    @Override
    public Set<EventKind> kinds() {
        return EnumSet.of(EventKind.FILL, EventKind.POSITION_UPDATED);
    }

    /** Reports all PnL from before the stream. */
    @Override
    public void onStart(EventContext started) {
        context = started;
        shards.clear();
        thirdAssetFees = new ThirdAssetFees();
        for (int id = 0; id < state().shards().end(); id++) {
            final Shard shard = state().shards().find(id);
            if (shard != null
                    && (!ShardParts.of(shard).unrealised().isEmpty()
                            || !Pnl.of(shard).equals(Pnl.ZERO)
                            || !ThirdAssetFees.of(state(), shard).isEmpty())) {
                book(shard);
            }
        }
    }

    @Override
    public void onEvent(Event event) {
        if (event instanceof Fill fill) {
            filled = state().orders().find(fill.orderId());
            if (filled != null || fill.strategy() != null) {
                lastTraders.put(
                        fill.shard().id(),
                        fill.strategy() == null
                                ? PnlKey.MANUAL
                                : fill.strategy().name());
            }
        } else if (event instanceof PositionUpdated position) {
            book(state().shards().get(position.shard().id()));
            filled = null;
        }
    }

    private void book(Shard shard) {
        final Tracked tracked = shards.computeIfAbsent(shard.shardId(), _ -> new Tracked(shard));
        final String asset = shard.instrument().settleAsset();
        final ShardParts before = tracked.parts;
        final ShardParts after = ShardParts.of(shard);
        final String trader = after.newSharedTrader(before, filled, names());
        if (trader != null) {
            handOver(tracked, trader);
        }
        tracked.parts = after;
        final Map<String, Long> fees = thirdAssetFees.takeNew(state(), shard);
        final long convertedUnits = Objects.requireNonNullElse(fees.remove(asset), 0L);
        final Map<Integer, Pnl> settled = after.settledSince(before, convertedUnits);
        settled.forEach((id, change) -> sink.onChange(shard, name(tracked, id), asset, change));
        if (settled.isEmpty()) { // below behaviour level 11, such as funding that arrives after the close
            sink.onChange(
                    shard,
                    lastTrader(shard),
                    asset,
                    after.ledger().minus(before.ledger()).plus(new Pnl(0, 0, convertedUnits, 0)));
        }
        fees.forEach((feeAsset, units) -> sink.onChange(shard, lastTrader(shard), feeAsset, new Pnl(0, 0, units, 0)));
        tracked.unrealised = revalue(tracked, sink);
    }

    /** The previous trader realises the shared part at the mid price. */
    private void handOver(Tracked tracked, String trader) {
        final String previous = name(tracked, ShardParts.SHARED);
        if (!trader.equals(previous) && tracked.parts.units(ShardParts.SHARED) != 0) {
            tracked.unrealised = revalue(tracked, sink);
            final long units = tracked.unrealised.getOrDefault(ShardParts.SHARED, 0L);
            final String asset = tracked.shard.instrument().settleAsset();
            sink.onChange(tracked.shard, previous, asset, new Pnl(units, -units, 0, 0));
            sink.onChange(tracked.shard, trader, asset, new Pnl(-units, units, 0, 0));
        }
        tracked.sharedTrader = trader;
    }

    /** Reports the price moves since the last call. To be called between two entries. */
    public void revalue() {
        shards.values().forEach(tracked -> tracked.unrealised = revalue(tracked, sink));
    }

    /** Shows what {@link #revalue} would report, and changes nothing. */
    public void preview(Sink to) {
        shards.values().forEach(tracked -> revalue(tracked, to));
    }

    /** Returns the new values. */
    private Map<Integer, Long> revalue(Tracked tracked, Sink to) {
        final Map<Integer, Long> values = tracked.parts.unrealised();
        final Map<Integer, Long> changes = new TreeMap<>(values);
        tracked.unrealised.forEach((id, units) -> changes.merge(id, -units, Long::sum));
        changes.forEach((id, units) -> to.onChange(
                tracked.shard, name(tracked, id), tracked.shard.instrument().settleAsset(), new Pnl(0, units, 0, 0)));
        return values;
    }

    private String name(Tracked tracked, int ownerId) {
        return ownerId == ShardParts.SHARED ? sharedTrader(tracked.shard) : names().strategy(ownerId);
    }

    /** The name under which the shared part counts. */
    public String sharedTrader(Shard shard) {
        final Tracked tracked = shards.get(shard.shardId());
        return tracked == null || tracked.sharedTrader == null ? PnlKey.MANUAL : tracked.sharedTrader;
    }

    /** The strategy whose order was filled last; {@link PnlKey#MANUAL} for an operator, and while it is unknown. */
    public String lastTrader(Shard shard) {
        return lastTraders.getOrDefault(shard.shardId(), PnlKey.MANUAL);
    }

    /** Whether a shared part is open whose last fill precedes the stream. */
    public boolean hasUnknownTrader() {
        return shards.values().stream()
                .anyMatch(tracked -> tracked.parts.units(ShardParts.SHARED) != 0 && tracked.sharedTrader == null);
    }

    State save() {
        final Map<Integer, ShardState> saved = new TreeMap<>();
        shards.forEach((id, tracked) -> saved.put(id, new ShardState(tracked.sharedTrader, tracked.unrealised)));
        return new State(saved, new TreeMap<>(lastTraders));
    }

    void restore(State saved) {
        shards.clear();
        saved.shards.forEach((id, each) -> {
            final Tracked tracked = new Tracked(state().shards().get(id));
            tracked.parts = ShardParts.of(tracked.shard);
            tracked.sharedTrader = each.sharedTrader;
            tracked.unrealised = each.unrealised;
            shards.put(id, tracked);
        });
        lastTraders.clear();
        lastTraders.putAll(saved.lastTraders);
    }

    private Names names() {
        return Objects.requireNonNull(context).names();
    }

    private EngineState state() {
        return Objects.requireNonNull(context).state();
    }
}
