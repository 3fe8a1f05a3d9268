package io.lockstep.simulation.positions;

import io.lockstep.simulation.world.TradedWorld;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * One thing that a user or the market does in a position world. It has its own seed, so that removing one leaves the others unchanged.
 *
 * @param atMs since trading began
 */
public record Action(long atMs, Kind kind, int shardId, int seed) {
    public enum Kind {
        MARKET_ORDER(6),
        LIMIT_ORDER(2),
        BRACKET(4),
        OTO(3),
        OCO(3),
        STOP(5),
        STOP_LIMIT(3),
        TRAILING_STOP(1),
        TAKE_PROFIT(1),
        SET_STOP(2),
        CLOSE_TRADE(3),
        CLOSE_SHARD(2),
        CANCEL(1),
        CANCEL_ALL(1),
        AMEND(1),
        ASSIGN(1),
        RESTRICT(1),
        RESUME(4),
        LIMIT(2),
        LOSS_LIMIT(1),
        ADMINISTRATION(3),
        START_TICK_STRATEGY(1),
        START_PORTFOLIO(1),
        CONTROL_STRATEGY(1),
        QUARANTINE(1),
        BOT_DECISION(8),
        SIGNAL(8),
        CREATE_KILL_FILE(1),
        DELETE_KILL_FILE(2),
        OUTSIDE_TRADE(2),
        OUTSIDE_CANCEL(1),
        WITHDRAWAL(2),
        LIQUIDATION(1),
        GAP(8),
        PAIR_LIST(2),
        FAILOVER_AT_CANCEL(1),
        /** Only {@link #withNearLimits} adds it. */
        BOT_NEAR_LIMIT(0),
        // Only Combinations adds the rest.
        USE_LEVERAGE(0),
        SET_LEVERAGE(0),
        HANDLE_EXITS(0),
        EXIT_STRATEGY(0),
        BOT_ADDITION(0),
        SELL_OWN_COINS(0),
        EXPOSURE_LIMIT(0),
        OWNER_LOSS_LIMIT(0),
        FUNDING(0),
        HALT(0),
        DROP_PAIR(0),
        RETIRE_PAIR(0),
        ADD_PAIR(0),
        SHUTDOWN(0),
        SHUTDOWN_AT_CANCEL(0),
        USE_TAKE_PROFITS(0),
        PROBE_ENTRY(0),
        // Only worlds with programs have the rest.
        DECISION(0),
        REDEFINE(0),
        BINDING_LIMIT(0),
        JOINT_JUMP(0),
        DELEVERAGING(0),
        RESTORE(0),
        OUTAGE(0),
        LOST_RESPONSES(0),
        MAINTENANCE(0),
        FEED_DOWN(0),
        REJECTIONS(0),
        MARGIN_WITHDRAWAL(0),
        TREND(0),
        WORKED_ORDER(0),
        FILTERS(0),
        HISTORY(0),
        UNCHECKED_COMMAND(0),
        MONITORING(0),
        MARGIN_CALL(0),
        BUDGET(0),
        UNLISTED_CHANGE(0),
        OTHER_LEGS(0),
        CLOSE_LEG(0),
        ISOLATE_MARGIN(0),
        LEG_LOSS_LIMIT(0),
        DEEP_BOOKS(0);

        private final int weight;

        Kind(int weight) {
            this.weight = weight;
        }
    }

    private static final Set<Kind> ALWAYS = EnumSet.of(Kind.MARKET_ORDER, Kind.GAP, Kind.RESUME, Kind.DELETE_KILL_FILE);

    /** These suppress other trading, so fewer worlds have them. */
    private static final Set<Kind> RARE =
            EnumSet.of(Kind.QUARANTINE, Kind.LIQUIDATION, Kind.CREATE_KILL_FILE, Kind.LOSS_LIMIT, Kind.LIMIT);

    public boolean shutsDown() {
        return kind == Kind.SHUTDOWN || kind == Kind.SHUTDOWN_AT_CANCEL;
    }

    /** Draws from a random subset of the kinds and shards, so that some worlds are crowded and others have long, simple histories. */
    public static List<Action> script(SplittableRandom random, long durationMs, int busyShard, Set<Kind> excluded) {
        final int percent = random.nextInt(30, 100);
        final List<Kind> kinds = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            if (kind.weight > 0
                    && !excluded.contains(kind)
                    && (ALWAYS.contains(kind) || random.nextInt(RARE.contains(kind) ? 200 : 100) < percent)) {
                kinds.addAll(Collections.nCopies(kind.weight, kind));
            }
        }
        final int[] shards =
                random.ints(random.nextInt(1, 4), 0, TradedWorld.SHARDS).toArray();
        shards[0] = busyShard;
        final List<Action> script = new ArrayList<>();
        for (Kind start : List.of(Kind.START_TICK_STRATEGY, Kind.START_PORTFOLIO)) {
            for (int i = kinds.contains(start) ? random.nextInt(4) : 0; i > 0; i--) {
                script.add(new Action(0, start, shards[0], random.nextInt()));
            }
        }
        final long maxPauseMs = random.nextLong(100, 600);
        for (long atMs = 100; atMs < durationMs; atMs += random.nextLong(random.nextInt(4) == 0 ? 30 : maxPauseMs)) {
            script.add(new Action(
                    atMs,
                    kinds.get(random.nextInt(kinds.size())),
                    shards[random.nextInt(shards.length)],
                    random.nextInt()));
        }
        return script;
    }

    /** Adds many limit entries that the market is likely to reach. Those of an ordinary script mostly fill at once or time out. */
    public static List<Action> withNearLimits(List<Action> script, SplittableRandom random) {
        final List<Action> all = new ArrayList<>(script);
        for (long atMs = 0; atMs < script.getLast().atMs; atMs += random.nextLong(1_200)) {
            final int shardId = random.nextBoolean() ? script.getFirst().shardId : random.nextInt(TradedWorld.SHARDS);
            all.add(new Action(atMs, Kind.BOT_NEAR_LIMIT, shardId, random.nextInt()));
        }
        all.sort(Comparator.comparingLong(Action::atMs));
        return all;
    }
}
