package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Shard;

/** The exits that a strategy wants on one leg, and the orders that currently implement them. */
public final class Exits {
    private static final int KINDS = 3;
    private static final int LEVELS = 0;
    private static final int ORDER_IDS = KINDS;
    private static final int SIDE = 2 * KINDS;
    private static final int BEST_TICKS = SIDE + 1;
    private static final int RETRY_NS = SIDE + 2;
    private static final int FIELDS = SIDE + 3;

    private final long[] state;
    private final LastStop lastStop;

    /** One bit for each kind that was set during the current input. */
    private int changed;

    /** The same for those that the strategy itself has set. */
    private int requested;

    Exits(Shard shard, StateBlocks blocks, StateBlocks laterBlocks) {
        state = blocks.declare("the exits on shard " + shard.shardId(), FIELDS);
        lastStop = new LastStop(shard, laterBlocks);
    }

    /** The trigger price in ticks, or the distance of a trailing stop in ppm; 0 if there is no such exit. */
    public long level(ExitKind kind) {
        return state[LEVELS + kind.ordinal()];
    }

    public boolean hasStop() {
        return level(ExitKind.STOP_LOSS) != 0 || level(ExitKind.TRAILING_STOP) != 0;
    }

    void request(ExitKind kind, long level) {
        setLevel(kind, level);
        changed |= 1 << kind.ordinal();
    }

    /** Returns whether it is the strategy's first request of this kind in the current input. */
    boolean markRequested(ExitKind kind) {
        final boolean isFirst = !isRequested(kind);
        requested |= 1 << kind.ordinal();
        return isFirst;
    }

    boolean isRequested(ExitKind kind) {
        return (requested & (1 << kind.ordinal())) != 0;
    }

    void undoRequest(ExitKind kind, long level) {
        setLevel(kind, level);
        changed &= ~(1 << kind.ordinal());
        requested &= ~(1 << kind.ordinal());
    }

    public void setLevel(ExitKind kind, long level) {
        state[LEVELS + kind.ordinal()] = level;
    }

    public boolean isChanged(ExitKind kind) {
        return (changed & (1 << kind.ordinal())) != 0;
    }

    /** Binds the exits that were just set to a side, and drops those that protected the other side. */
    public void bindChanges(int side) {
        if (changed != 0 && side != side()) {
            for (int i = 0; side() != 0 && i < KINDS; i++) {
                state[LEVELS + i] = (changed & (1 << i)) == 0 ? 0 : state[LEVELS + i];
            }
            setSide(side);
            setBestTicks(0);
        }
    }

    public void acceptChanges() {
        changed = 0;
        requested = 0;
    }

    public void clearLevels() {
        for (int i = 0; i < KINDS; i++) {
            state[LEVELS + i] = 0;
        }
        setSide(0);
        setBestTicks(0);
    }

    public long orderId(ExitKind kind) {
        return state[ORDER_IDS + kind.ordinal()];
    }

    void setOrderId(ExitKind kind, long orderId) {
        state[ORDER_IDS + kind.ordinal()] = orderId;
    }

    /** The sign of the position that the levels protect; 0 until that is known. */
    public int side() {
        return (int) state[SIDE];
    }

    public void setSide(int side) {
        state[SIDE] = side;
    }

    /** The best price that the trailing stop had seen when its order last ended; 0 if none. */
    long bestTicks() {
        return state[BEST_TICKS];
    }

    public void setBestTicks(long ticks) {
        state[BEST_TICKS] = ticks;
    }

    public LastStop lastStop() {
        return lastStop;
    }

    /** When exits that could not be placed are tried again; 0 if none waits. */
    public long retryNs() {
        return state[RETRY_NS];
    }

    void setRetryNs(long timeNs) {
        state[RETRY_NS] = timeNs;
    }
}
