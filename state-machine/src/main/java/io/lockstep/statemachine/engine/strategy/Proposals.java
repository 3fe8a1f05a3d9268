package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Limit;
import io.lockstep.statemachine.engine.Limits;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrders;
import org.jspecify.annotations.Nullable;

/** The proposals that one input led to, first in, first out; empty between inputs. */
public final class Proposals {
    private final Limits limits;
    private final SyntheticOrders orders;
    private @Nullable Proposal[] rows = new @Nullable Proposal[16];
    private int taken;
    private int made;
    // Of the first "counted" rows, "own" belong to this strategy.
    private int countedStrategyId;
    private int counted;
    private int own;
    private final Levels levels;

    /** For an owner that makes one proposal at a time, so that the behaviour level does not matter. */
    public Proposals(Limits limits, SyntheticOrders orders) {
        this(limits, orders, new Levels());
    }

    public Proposals(Limits limits, SyntheticOrders orders, Levels levels) {
        this.levels = levels;
        this.limits = limits;
        this.orders = orders;
    }

    /**
     * A wish for a new order.
     *
     * @throws IllegalStateException as {@link #next}
     */
    public Proposal submit(int strategyId, long orderId, Shard shard, Side side, long quantityLots) {
        return next(Proposal.Kind.SUBMIT, strategyId, orderId, shard, side, quantityLots);
    }

    /** A wish for a new order with these terms. */
    public Proposal submit(int strategyId, long orderId, Shard shard, OrderTerms terms) {
        final Proposal proposal = submit(strategyId, orderId, shard, terms.side(), terms.quantityLots());
        proposal.terms().copyFrom(terms);
        return proposal;
    }

    /** Number of those not taken yet. */
    public int size() {
        return made - taken;
    }

    /** All of them. */
    public void forget() {
        counted = 0;
        taken = 0;
        made = 0;
    }

    /** Whether a strategy has exceeded {@link Limit#PROPOSALS_PER_INPUT}. They are counted only once all together exceed it. */
    public boolean areTooMany(int strategyId) {
        final long max = limits.of(Limit.PROPOSALS_PER_INPUT);
        if (made <= max || !levels.has(Behaviour.PROPOSALS_PER_STRATEGY)) {
            return made > max;
        }
        if (countedStrategyId != strategyId || counted == 0) {
            countedStrategyId = strategyId;
            counted = 0;
            own = 0;
        }
        for (; counted < made; counted++) {
            final Proposal row = rows[counted];
            own += row != null && row.strategyId() == strategyId ? 1 : 0;
        }
        return own > max;
    }

    /**
     * A new row.
     *
     * @throws IllegalStateException where there are too many: the strategy runs in circles, and is stopped for it; the
     *     first one too many is refused with those of it that were not taken yet
     */
    Proposal next(Proposal.Kind kind, int strategyId, long orderId, Shard shard, Side side, long quantityLots) {
        if (areTooMany(strategyId)) {
            throw new IllegalStateException("too many proposals");
        }
        if (made == rows.length) {
            final @Nullable Proposal[] old = rows;
            rows = new @Nullable Proposal[old.length * 2];
            System.arraycopy(old, 0, rows, 0, old.length);
        }
        Proposal row = rows[made];
        if (row == null) {
            row = new Proposal(orders);
            rows[made] = row;
        }
        row.begin(kind, strategyId, orderId).on(shard, side, quantityLots);
        made++;
        if (areTooMany(strategyId)) {
            throw new IllegalStateException("too many proposals");
        }
        return row;
    }

    /** The oldest one not yet taken; null when there is none, and the next input starts afresh. */
    public @Nullable Proposal take() {
        if (taken == made) {
            forget();
            return null;
        }
        return rows[taken++];
    }
}
