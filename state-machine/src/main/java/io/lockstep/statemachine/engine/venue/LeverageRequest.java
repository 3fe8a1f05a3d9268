package io.lockstep.statemachine.engine.venue;

import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.risk.MarginMode;

/** The margin mode and leverage that a shard must have at its venue before an entry is sent. */
public final class LeverageRequest {
    public static final int MAX_LEVERAGE = 1_000;

    /** How long entries wait for the result. */
    public static final long TIMEOUT_NS = 60_000_000_000L;

    /** In place of a venue's error code, which is negative: a strategy has requested more than its limit. */
    public static final int ABOVE_LIMIT = 100;

    /** Likewise: the gateway has kept the margin mode, because of open positions or orders. */
    public static final int MODE_IN_USE = 101;

    private MarginMode mode = MarginMode.CROSS;
    private int leverage;
    private long id;
    private long requestedNs;
    private boolean isPending;
    private int code;

    public void set(long newId, MarginMode newMode, int newLeverage, long nowNs) {
        id = newId;
        mode = newMode;
        leverage = newLeverage;
        requestedNs = nowNs;
        isPending = newLeverage > 0;
        code = 0;
    }

    /** Repeats a rejected request. It counts as rejected until it succeeds, so that entries do not wait and its alert stays. */
    public void retry(long newId, long nowNs, int rejectedCode) {
        set(newId, mode, leverage, nowNs);
        code = rejectedCode;
    }

    public void finish(int newCode) {
        isPending = false;
        code = newCode;
    }

    public boolean exists() {
        return leverage > 0;
    }

    boolean isFor(MarginMode otherMode, int otherLeverage) {
        return mode == otherMode && leverage == otherLeverage;
    }

    public boolean isMetBy(Shard shard) {
        return shard.leverage() == leverage && shard.marginMode() == mode;
    }

    public MarginMode mode() {
        return mode;
    }

    public int leverage() {
        return leverage;
    }

    /** Counts the shard's requests from 1. */
    public long id() {
        return id;
    }

    public long requestedNs() {
        return requestedNs;
    }

    public long deadlineNs() {
        return requestedNs + TIMEOUT_NS;
    }

    /** Whether entries wait for its first result. */
    public boolean isPending() {
        return isPending && code == 0;
    }

    /** Also true while a rejected request is being repeated. */
    public boolean awaitsResult() {
        return isPending;
    }

    /** Why it failed; otherwise 0. */
    public int code() {
        return code;
    }
}
