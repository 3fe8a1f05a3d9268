package io.lockstep.statemachine.headline;

import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.strategy.EntryRejections;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.wire.Names;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The latest entries of a strategy on some shards, which were all rejected.
 *
 * @param reason of the last one on each shard; NONE if the venue rejected it
 */
public record RejectedEntries(String strategy, List<String> shards, RejectReason reason, long count) {
    private static final long MAX_AGE_NS = TimeUnit.DAYS.toNanos(2);
    private static final int MIN_COUNT = 3;

    /** A taker beside the cell's own market maker meets its quotes now and then. */
    private static final long MIN_SELF_TRADE_NS = TimeUnit.MINUTES.toNanos(5);

    /** A wrong size recurs with each signal, and signals can be days apart, so the first rejection is reported. */
    private static final Set<RejectReason> WRONG_SIZES =
            Set.of(RejectReason.NOTIONAL_ABOVE_MAXIMUM, RejectReason.QUANTITY_ABOVE_MAXIMUM);

    static List<RejectedEntries> of(EngineState state) {
        return IntStream.range(0, state.strategies().end())
                .mapToObj(state.strategies()::find)
                .filter(Objects::nonNull)
                .flatMap(slot -> of(state, slot))
                .toList();
    }

    private static Stream<RejectedEntries> of(EngineState state, StrategySlot slot) {
        final EntryRejections all = slot.rejections();
        final Names names = new Names(state);
        final Map<RejectReason, List<Integer>> legs = IntStream.range(0, all.legs())
                .filter(leg -> all.count(leg) > 0 && state.clock().nowNs() - all.latestNs(leg) < MAX_AGE_NS)
                .filter(leg -> all.count(leg) >= MIN_COUNT || WRONG_SIZES.contains(all.reason(leg)))
                .filter(leg -> all.reason(leg) != RejectReason.SELF_TRADE || all.durationNs(leg) >= MIN_SELF_TRADE_NS)
                .boxed()
                .collect(Collectors.groupingBy(all::reason, TreeMap::new, Collectors.toList()));
        return legs.entrySet().stream()
                .map(each -> new RejectedEntries(
                        slot.name(),
                        each.getValue().stream()
                                .map(leg -> names.shard(slot.shards().get(leg).shardId()))
                                .toList(),
                        each.getKey(),
                        each.getValue().stream().mapToLong(all::count).sum()));
    }

    /** With the reason and its remedy, and without a final full stop. */
    String text() {
        final String remedy = WRONG_SIZES.contains(reason)
                ? "Lower the strategy's capital or order size, or raise the limit"
                : reason.remedy();
        return "The last " + (count == 1 ? "entry" : count + " entries") + " of " + strategy + " on "
                + Obstacle.list(shards) + (count == 1 ? " was" : " were") + " rejected "
                + (reason == RejectReason.NONE
                        ? "by the venue. The gateway's log has its reason"
                        : ("with " + reason + ": " + reason.meaning() + ". " + remedy).replaceFirst("\\. ?$", ""));
    }
}
