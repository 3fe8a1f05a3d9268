package io.lockstep.events.pnl;

import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.Fill;
import io.lockstep.events.PositionUpdated;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.portfolio.OwnPosition;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import io.lockstep.statemachine.wire.ThirdAssetFees;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reports each change of a shard's PnL with the strategy that it belongs to. A portfolio strategy gets the PnL of its own position.
 * The rest belongs to the shard's last trader: the strategy whose order was filled last. How often positions are revalued does not
 * change the sums.
 */
public final class PnlTracker implements EventListener {
    /** Receives changes, which may be zero. The asset is the shard's settlement asset, or that of a fee without a price. */
    @FunctionalInterface
    public interface Sink {
        void onChange(Shard shard, String strategy, String asset, Pnl change);
    }

    /** A position, and its PnL that has been reported. */
    private record Holding(long units, long costUnits, Pnl pnl) {
        static final Holding NONE = new Holding(0, 0, Pnl.ZERO);

        Holding revalued(Shard shard) {
            final long unrealisedUnits = Pnl.unrealisedUnits(shard, units, costUnits);
            return new Holding(
                    units,
                    costUnits,
                    new Pnl(pnl.realisedUnits(), unrealisedUnits, pnl.feesUnits(), pnl.fundingUnits()));
        }
    }

    private static final class Tracked {
        private final Shard shard;

        /** The parts of portfolio strategies, by name. Their realised PnL includes fees and funding. */
        private final Map<String, Holding> parts = new TreeMap<>();

        private Holding whole = Holding.NONE;

        Tracked(Shard shard) {
            this.shard = shard;
        }
    }

    private final Sink sink;
    private final Map<Integer, Tracked> shards = new TreeMap<>();
    private final Map<Integer, String> lastTraders = new HashMap<>();
    private ThirdAssetFees thirdAssetFees = new ThirdAssetFees();
    private @Nullable EventContext context;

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
                    && (shard.position().units() != 0
                            || !Pnl.of(shard).equals(Pnl.ZERO)
                            || !ThirdAssetFees.of(state(), shard).isEmpty()
                            || owners(shard).values().stream().anyMatch(own -> own.units() != 0))) {
                inferTrader(shard);
                book(shard);
            }
        }
    }

    /** A snapshot does not name the last trader. If portfolio strategies own the whole position, any of them gives the same sums. */
    private void inferTrader(Shard shard) {
        final Map<String, OwnPosition> owners = owners(shard);
        if (owners.values().stream().mapToLong(OwnPosition::units).sum()
                == shard.position().units()) {
            owners.forEach((name, own) -> {
                if (own.units() != 0) {
                    lastTraders.putIfAbsent(shard.shardId(), name);
                }
            });
        }
    }

    private Map<String, OwnPosition> owners(Shard shard) {
        final Map<String, OwnPosition> owners = new TreeMap<>();
        for (int id = 0; id < state().strategies().end(); id++) {
            final PortfolioLeg leg = shard.owners().find(id);
            if (leg != null) {
                owners.put(Objects.requireNonNull(context).names().strategy(id), leg.position());
            }
        }
        return owners;
    }

    @Override
    public void onEvent(Event event) {
        if (event instanceof Fill fill && state().orders().find(fill.orderId()) != null) {
            final String trader =
                    fill.strategy() == null ? PnlKey.MANUAL : fill.strategy().name();
            final Tracked tracked = shards.get(fill.shard().id());
            if (tracked != null && tracked.whole.units != 0 && !trader.equals(lastTrader(tracked.shard))) {
                revalue(tracked, sink, true); // the price move up to this fill belongs to the previous trader
            }
            lastTraders.put(fill.shard().id(), trader);
        } else if (event instanceof PositionUpdated position) {
            book(state().shards().get(position.shard().id()));
        }
    }

    private void book(Shard shard) {
        final Tracked tracked = shards.computeIfAbsent(shard.shardId(), _ -> new Tracked(shard));
        final String trader = lastTrader(shard);
        final String asset = shard.instrument().settleAsset();
        final Holding before = tracked.whole;
        tracked.whole = new Holding(shard.position().units(), shard.position().costUnits(), Pnl.of(shard));
        Pnl rest = tracked.whole.pnl.minus(before.pnl);
        final boolean isFunding = rest.fundingUnits() != 0;
        for (final Map.Entry<String, OwnPosition> owner : owners(shard).entrySet()) {
            final Pnl change = book(tracked, owner.getKey(), owner.getValue(), isFunding);
            if (!owner.getKey().equals(trader) && !change.equals(Pnl.ZERO)) {
                sink.onChange(shard, owner.getKey(), asset, change);
                rest = rest.minus(change);
            }
        }
        sink.onChange(shard, trader, asset, rest);
        thirdAssetFees
                .takeNew(state(), shard)
                .forEach((feeAsset, units) -> sink.onChange(shard, trader, feeAsset, new Pnl(0, 0, units, 0)));
    }

    /** Updates a portfolio strategy's part, and returns its change on the assumption that another strategy has traded. */
    private static Pnl book(Tracked tracked, String strategy, OwnPosition own, boolean isFunding) {
        final Holding before = tracked.parts.getOrDefault(strategy, Holding.NONE);
        final Holding after = new Holding(own.units(), own.costUnits(), new Pnl(own.realisedUnits(), 0, 0, 0))
                .revalued(tracked.shard);
        tracked.parts.put(strategy, after);
        final Pnl change = after.pnl.minus(before.pnl);
        final long settled = before.units == 0 ? 0 : change.realisedUnits();
        return new Pnl(isFunding ? 0 : settled, change.unrealisedUnits(), 0, isFunding ? settled : 0);
    }

    /** Reports the price moves since the last call. To be called between two entries. */
    public void revalue() {
        shards.values().forEach(tracked -> revalue(tracked, sink, true));
    }

    /** Shows what {@link #revalue} would report, and changes nothing. */
    public void preview(Sink to) {
        shards.values().forEach(tracked -> revalue(tracked, to, false));
    }

    private void revalue(Tracked tracked, Sink to, boolean isFinal) {
        final Shard shard = tracked.shard;
        final String trader = lastTrader(shard);
        final Holding whole = tracked.whole.revalued(shard);
        Pnl rest = whole.pnl.minus(tracked.whole.pnl);
        for (final Map.Entry<String, Holding> part : tracked.parts.entrySet()) {
            final Holding revalued = part.getValue().revalued(shard);
            final Pnl change = revalued.pnl.minus(part.getValue().pnl);
            if (!part.getKey().equals(trader) && !change.equals(Pnl.ZERO)) {
                to.onChange(shard, part.getKey(), shard.instrument().settleAsset(), change);
                rest = rest.minus(change);
            }
            if (isFinal) {
                part.setValue(revalued);
            }
        }
        to.onChange(shard, trader, shard.instrument().settleAsset(), rest);
        if (isFinal) {
            tracked.whole = whole;
        }
    }

    /** {@link PnlKey#MANUAL} for an operator, and while it is unknown. */
    public String lastTrader(Shard shard) {
        return lastTraders.getOrDefault(shard.shardId(), PnlKey.MANUAL);
    }

    /** Whether a position is open whose last fill precedes the stream. */
    public boolean hasUnknownTrader() {
        return shards.values().stream()
                .anyMatch(tracked -> tracked.whole.units != 0 && !lastTraders.containsKey(tracked.shard.shardId()));
    }

    private EngineState state() {
        return Objects.requireNonNull(context).state();
    }
}
