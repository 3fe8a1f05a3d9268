package io.lockstep.statemachine.engine.calculation;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.portfolio.StateBlocks;
import org.jspecify.annotations.Nullable;

/** One calculation of a strategy: its pending request, if any, and the outcome of the last one. */
public final class CalculationSlot {
    public static final int MAX_INPUTS = 100;
    public static final int MAX_RESULTS = 16;

    private static final CalculationStatus[] STATUSES = CalculationStatus.values();

    private static final int REQUEST_ID = 0;
    private static final int REQUESTED_NS = 1;
    private static final int DEADLINE_NS = 2;
    private static final int STATUS = 3;
    private static final int TIMED_OUT_ID = 4;
    private static final int TIMED_OUT_REQUESTED_NS = 5;
    private static final int RESULT_COUNT = 6;
    private static final int RESULTS = 7;

    private final int index;
    private final String name;
    private final int shardId;
    private final long[] state;

    CalculationSlot(int index, String name, int shardId, StateBlocks blocks) {
        this.index = index;
        this.name = name;
        this.shardId = shardId;
        state = blocks.declare(
                "the calculation " + name + (shardId == Shard.NONE ? "" : " on shard " + shardId),
                RESULTS + MAX_RESULTS);
    }

    void begin(long requestId, long nowNs, long deadlineNs) {
        state[REQUEST_ID] = requestId;
        state[REQUESTED_NS] = nowNs;
        state[DEADLINE_NS] = deadlineNs;
    }

    void end(CalculationStatus status) {
        state[DEADLINE_NS] = 0;
        state[STATUS] = status.ordinal() + 1L;
        state[RESULT_COUNT] = 0;
        if (status == CalculationStatus.TIMED_OUT) {
            state[TIMED_OUT_ID] = requestId();
            state[TIMED_OUT_REQUESTED_NS] = requestedNs();
        }
    }

    void setResults(long[] bits, int count) {
        state[RESULT_COUNT] = count;
        System.arraycopy(bits, 0, state, RESULTS, count);
    }

    void abandon() {
        state[DEADLINE_NS] = 0;
    }

    /** Returns when the request was made if it is the last one that timed out, and 0 otherwise or the second time. */
    long takeTimedOut(long requestId) {
        if (requestId == 0 || requestId != state[TIMED_OUT_ID]) {
            return 0;
        }
        state[TIMED_OUT_ID] = 0;
        return state[TIMED_OUT_REQUESTED_NS];
    }

    public int index() {
        return index;
    }

    public String name() {
        return name;
    }

    /** {@link Shard#NONE} for a calculation of the whole portfolio. */
    public int shardId() {
        return shardId;
    }

    public boolean isPending() {
        return state[DEADLINE_NS] != 0;
    }

    public long requestId() {
        return state[REQUEST_ID];
    }

    public long requestedNs() {
        return state[REQUESTED_NS];
    }

    /** {@link Long#MAX_VALUE} if no request is pending. */
    public long deadlineNs() {
        return isPending() ? state[DEADLINE_NS] : Long.MAX_VALUE;
    }

    /** Of the last request that has ended; null before the first. */
    public @Nullable CalculationStatus status() {
        return state[STATUS] == 0 ? null : STATUSES[(int) state[STATUS] - 1];
    }

    /** 0 unless the status is OK. */
    public int resultCount() {
        return (int) state[RESULT_COUNT];
    }

    public long resultBits(int resultIndex) {
        return state[RESULTS + resultIndex];
    }
}
