package io.lockstep.statemachine.engine;

import org.agrona.collections.Int2IntCounterMap;

/**
 * Bounds the loops that repeat until nothing changes. If two rules undid each other, one input would otherwise stall every member.
 * Each loop has its own allowance on each shard, so the other loops and shards still finish their work. The counts are zero between inputs.
 */
public final class PassLimit {
    public enum Loop {
        REBALANCER,
        EXITS,
        BACKSTOPS,
        HEDGES
    }

    /** How many timers of one input may be due as soon as they are set. Those that time has overtaken do not count. */
    static final int MAX_TIMER_REPEATS = 10_000;

    /** Up to here only the total is counted, so that a normal input costs no lookup. */
    private static final int FREE_PASSES = 100_000;

    private static final int MAX_SHARD_PASSES = 10_000;
    private static final Loop[] LOOPS = Loop.values();

    private final Int2IntCounterMap counts = new Int2IntCounterMap(0);
    private long total;
    private boolean isExceeded;

    /** Counts a pass, and returns whether it may run. */
    public boolean admits(Loop loop, Shard shard) {
        if (++total <= FREE_PASSES || counts.incrementAndGet(key(loop, shard)) <= MAX_SHARD_PASSES) {
            return true;
        }
        isExceeded = true;
        return false;
    }

    public boolean isExceeded(Loop loop, Shard shard) {
        return isExceeded && counts.get(key(loop, shard)) > MAX_SHARD_PASSES;
    }

    boolean isExceeded(Shard shard) {
        for (Loop loop : LOOPS) {
            if (isExceeded(loop, shard)) {
                return true;
            }
        }
        return false;
    }

    boolean isExceeded() {
        return isExceeded;
    }

    void reset() {
        if (total > FREE_PASSES) {
            counts.clear();
            isExceeded = false;
        }
        total = 0;
    }

    private static int key(Loop loop, Shard shard) {
        return shard.shardId() * LOOPS.length + loop.ordinal();
    }
}
