package io.lockstep.events.pnl;

import io.lockstep.events.Event;
import io.lockstep.events.EventKind;
import io.lockstep.events.Fill;
import io.lockstep.events.PositionUpdated;
import io.lockstep.events.stream.EventContext;
import io.lockstep.events.stream.EventListener;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.wire.ThirdAssetFees;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Attributes PnL to days, strategies and shards. A change of a position belongs to the strategy whose order was filled. Changes
 * without a fill, such as funding and price moves, belong to the strategy that traded the shard last.
 *
 * <p>If the stream does not begin with the log, earlier PnL counts for the previous day, and as manual until the shard's next fill.
 */
public final class PnlAttribution implements EventListener {
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    private final Map<PnlKey, Pnl> attributed = new HashMap<>();

    /** By shard: its total PnL when it was last attributed. */
    private final Map<Integer, Pnl> shardTotals = new TreeMap<>();

    private final Map<Integer, String> lastTraders = new HashMap<>();
    private ThirdAssetFees thirdAssetFees = new ThirdAssetFees();
    private @Nullable EventContext context;
    private long day;
    private long startNs;

    @Override
    public Set<EventKind> kinds() {
        return EnumSet.of(EventKind.FILL, EventKind.POSITION_UPDATED);
    }

    @Override
    public void onStart(EventContext started) {
        context = started;
        attributed.clear();
        shardTotals.clear();
        thirdAssetFees = new ThirdAssetFees();
        final EngineState state = started.state();
        startNs = state.clock().nowNs();
        day = startNs / DAY_NS - 1;
        for (int id = 0; id < state.shards().end(); id++) {
            final Shard shard = state.shards().find(id);
            if (shard != null
                    && (!Pnl.of(shard).equals(Pnl.ZERO)
                            || !ThirdAssetFees.of(state, shard).isEmpty())) {
                attribute(id);
            }
        }
        day++;
    }

    /** At midnight, open positions are valued at the last prices of the day that ends. */
    @Override
    public void onEntryStart(long position, long timeNs) {
        if (timeNs >= (day + 1) * DAY_NS) {
            List.copyOf(shardTotals.keySet()).forEach(this::attribute);
            day = timeNs / DAY_NS;
        }
    }

    @Override
    public void onEvent(Event event) {
        if (event instanceof Fill fill && state().orders().find(fill.orderId()) != null) {
            lastTraders.put(
                    fill.shard().id(),
                    fill.strategy() == null ? PnlKey.MANUAL : fill.strategy().name());
        } else if (event instanceof PositionUpdated position) {
            attribute(position.shard().id());
        }
    }

    private void attribute(int shardId) {
        final Shard shard = state().shards().get(shardId);
        shardTotals.put(shardId, addChange(attributed, shard));
        thirdAssetFees
                .takeNew(state(), shard)
                .forEach((asset, units) ->
                        attributed.merge(key(shard).withAsset(asset), new Pnl(0, 0, units, 0), Pnl::plus));
    }

    /** Adds the shard's PnL since it was last attributed, and returns its total. */
    private Pnl addChange(Map<PnlKey, Pnl> target, Shard shard) {
        final Pnl total = Pnl.of(shard);
        target.merge(key(shard), total.minus(shardTotals.getOrDefault(shard.shardId(), Pnl.ZERO)), Pnl::plus);
        return total;
    }

    private PnlKey key(Shard shard) {
        return new PnlKey(
                today(),
                lastTraders.getOrDefault(shard.shardId(), PnlKey.MANUAL),
                Objects.requireNonNull(context).names().shard(shard.shardId()),
                shard.account().accountId(),
                shard.instrument().settleAsset());
    }

    private EngineState state() {
        return Objects.requireNonNull(context).state();
    }

    /** All PnL so far, with open positions at the current mid prices. To be called between two entries, or after the stream. */
    public Map<PnlKey, Pnl> totals() {
        final Map<PnlKey, Pnl> totals = new HashMap<>(attributed);
        shardTotals
                .keySet()
                .forEach(shardId -> addChange(totals, state().shards().get(shardId)));
        return totals;
    }

    /** The log's current day, in UTC. */
    public LocalDate today() {
        return LocalDate.ofEpochDay(day);
    }

    /** The time at which the stream began, if that was today and today's PnL is therefore partial; otherwise 0. */
    public long todaySinceNs() {
        return startNs / DAY_NS == day ? startNs : 0;
    }
}
