package io.lockstep.edge.view;

import io.lockstep.codecs.outbox.FillAppliedDecoder;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.ledger.Position;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.wire.Names;
import io.lockstep.statemachine.wire.ThirdAssetFees;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Who earned what on which day, by the same rule as {@code ./lockstep pnl}: a change of a position belongs to the strategy whose
 * order was filled; what happens without a fill to the one that traded the shard last.
 */
public final class Earnings {
    static final String BY_HAND = "by hand";
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    /** To whom and when a profit belongs; the day is in UTC. */
    public record Owner(LocalDate day, String strategy, String shard, int account, String asset) {
        Owner in(String otherAsset) {
            return new Owner(day, strategy, shard, account, otherAsset);
        }
    }

    /**
     * What was earned, in 10^-8 of an asset.
     *
     * @param closedUnits of what was closed, before fees and funding
     * @param openUnits of what is open, at the middle of the market
     * @param feesUnits paid
     * @param fundingUnits received
     */
    public record Profit(long closedUnits, long openUnits, long feesUnits, long fundingUnits) {
        /** Nothing was earned. */
        public static final Profit NOTHING = new Profit(0, 0, 0, 0);

        /** Both together. */
        public Profit plus(Profit more) {
            return new Profit(
                    closedUnits + more.closedUnits,
                    openUnits + more.openUnits,
                    feesUnits + more.feesUnits,
                    fundingUnits + more.fundingUnits);
        }

        private Profit minus(Profit less) {
            return plus(new Profit(-less.closedUnits, -less.openUnits, -less.feesUnits, -less.fundingUnits));
        }

        /** All of it. */
        public long totalUnits() {
            return closedUnits + openUnits - feesUnits + fundingUnits;
        }
    }

    private final Map<Owner, Profit> booked = new HashMap<>();
    private final Map<Integer, Profit> bookedOfShard = new TreeMap<>();
    private final Map<Integer, Integer> traders = new HashMap<>();
    private final Map<String, Bars> totals = new ConcurrentHashMap<>();
    private ThirdAssetFees thirdAssetFees = new ThirdAssetFees();
    private long day;
    private long secondNs;
    private long begunNs;

    /** From a snapshot: all that was earned before counts for the day before. */
    void begin(EngineState state, Names names) {
        booked.clear();
        thirdAssetFees = new ThirdAssetFees();
        bookedOfShard.clear();
        begunNs = state.clock().nowNs();
        day = TimeUnit.NANOSECONDS.toDays(state.clock().nowNs()) - 1;
        for (final Shard shard : Section.all(state.shards())) {
            if (!profit(shard).equals(Profit.NOTHING)
                    || !ThirdAssetFees.of(state, shard).isEmpty()) {
                onPosition(state, names, shard.shardId());
            }
        }
    }

    void onFill(FillAppliedDecoder fill, @Nullable SyntheticOrder order) {
        if (order != null) {
            traders.put(fill.shardId(), order.strategyId());
        }
    }

    void onPosition(EngineState state, Names names, int shardId) {
        final Shard shard = state.shards().find(shardId);
        if (shard != null) {
            final Profit now = profit(shard);
            final Owner owner = owner(shard, names);
            booked.merge(owner, now.minus(bookedOf(shardId)), Profit::plus);
            thirdAssetFees
                    .takeNew(state, shard)
                    .forEach((asset, units) -> booked.merge(owner.in(asset), new Profit(0, 0, units, 0), Profit::plus));
            bookedOfShard.put(shardId, now);
        }
    }

    private Profit bookedOf(int shardId) {
        return bookedOfShard.getOrDefault(shardId, Profit.NOTHING);
    }

    private Owner owner(Shard shard, Names names) {
        final int trader = traders.getOrDefault(shard.shardId(), SyntheticOrder.NO_STRATEGY);
        return new Owner(
                LocalDate.ofEpochDay(day),
                trader == SyntheticOrder.NO_STRATEGY ? BY_HAND : names.strategy(trader),
                names.shard(shard.shardId()),
                shard.account().accountId(),
                shard.instrument().settleAsset());
    }

    private static Profit profit(Shard shard) {
        final Position position = shard.position();
        final long twiceMidTicks = shard.book().twiceMidTicks();
        final long open = position.units() == 0 || twiceMidTicks == 0
                ? 0
                : position.unrealisedUnits(shard.instrument(), twiceMidTicks / 2);
        return new Profit(position.realisedUnits(), open, position.feesUnits(), position.fundingUnits());
    }

    /** An entry of the log was applied. */
    void onApplied(EngineState state, Names names) {
        final long nowNs = state.clock().nowNs();
        if (nowNs - secondNs < SECOND_NS) {
            return;
        }
        secondNs = nowNs - nowNs % SECOND_NS;
        final long today = TimeUnit.NANOSECONDS.toDays(nowNs);
        if (today != day) {
            bookedOfShard.keySet().stream().toList().forEach(shardId -> onPosition(state, names, shardId));
            day = today;
        }
        final Map<String, Long> sums = new HashMap<>();
        now(state, names).forEach((owner, profit) -> sums.merge(owner.asset(), profit.totalUnits(), Long::sum));
        sums.forEach((asset, units) ->
                totals.computeIfAbsent(asset, key -> new Bars()).onValue(nowNs, units));
    }

    /** All there is, with what is open valued now. To be asked between two entries of the log. */
    public Map<Owner, Profit> now(EngineState state, Names names) {
        final Map<Owner, Profit> all = new HashMap<>(booked);
        for (final int shardId : bookedOfShard.keySet()) {
            final Shard shard = state.shards().get(shardId);
            all.merge(owner(shard, names), profit(shard).minus(bookedOf(shardId)), Profit::plus);
        }
        return all;
    }

    /** How the profit in each settlement asset went, in 10^-8 of it. */
    public Map<String, Bars> totals() {
        return totals;
    }

    /** From when on today's profit is known, where that is not midnight: what a snapshot has counts for the day before; otherwise 0. */
    long todaySinceNs() {
        return TimeUnit.NANOSECONDS.toDays(begunNs) == day ? begunNs : 0;
    }

    /** In UTC. */
    public LocalDate today() {
        return LocalDate.ofEpochDay(day);
    }
}
