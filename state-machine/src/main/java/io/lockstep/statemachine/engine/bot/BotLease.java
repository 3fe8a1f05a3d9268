package io.lockstep.statemachine.engine.bot;

import io.lockstep.statemachine.engine.portfolio.StateBlocks;
import io.lockstep.statemachine.engine.strategy.StrategyContext;

/** One process's exclusive right to decide for a bot. Each grant raises the epoch, which fences the previous holder. */
public final class BotLease {
    private static final int EPOCH = 0;
    private static final int WRITER_ID = 1;
    private static final int SESSION_ID = 2;
    private static final int SEQUENCE = 3;
    private static final int DEADLINE_NS = 4;
    private static final int FIELDS = 5;

    private final long[] state;
    private final StrategyContext context;

    BotLease(StateBlocks blocks, StrategyContext context) {
        state = blocks.declare("the bot's lease", FIELDS);
        this.context = context;
    }

    void grant(long writerId) {
        state[EPOCH]++;
        state[WRITER_ID] = writerId;
        state[SEQUENCE] = 0;
    }

    void renew(long sessionId, long deadlineNs) {
        state[SESSION_ID] = sessionId;
        state[DEADLINE_NS] = deadlineNs;
    }

    void advance() {
        state[SEQUENCE]++;
    }

    void expire() {
        state[DEADLINE_NS] = 0;
    }

    /** When the heartbeat is overdue; {@link Long#MAX_VALUE} once the lease has expired. */
    long deadlineNs() {
        return state[DEADLINE_NS] == 0 ? Long.MAX_VALUE : state[DEADLINE_NS];
    }

    public boolean isOnline() {
        return state[DEADLINE_NS] > context.nowNs();
    }

    /** 0 until the first grant. */
    public long epoch() {
        return state[EPOCH];
    }

    public long writerId() {
        return state[WRITER_ID];
    }

    long sessionId() {
        return state[SESSION_ID];
    }

    /** The last message of this epoch that was applied. */
    public long sequence() {
        return state[SEQUENCE];
    }
}
