package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.order.HedgeRole;
import io.lockstep.statemachine.engine.order.OrderState;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.order.SyntheticOrder;

/** A strategy's consecutive rejected entries on each of its shards. It is in no snapshot, so no decision or output may depend on it. */
public final class EntryRejections {
    private final int strategyId;
    private final Slots<Shard> shards;
    private final long[] counts;
    private final long[] firstNs;
    private final long[] latestNs;
    private final RejectReason[] reasons;
    private int rejectedLegs;

    EntryRejections(int strategyId, Slots<Shard> shards) {
        this.strategyId = strategyId;
        this.shards = shards;
        counts = new long[shards.end()];
        firstNs = new long[shards.end()];
        latestNs = new long[shards.end()];
        reasons = new RejectReason[shards.end()];
    }

    void onRejected(Proposal proposal, RejectReason reason, long nowNs) {
        if (proposal.kind() == Proposal.Kind.SUBMIT
                && isEntry(proposal.shard(), proposal.terms())
                && isReported(reason, proposal.shard())) {
            add(proposal.shard(), reason, nowNs);
        }
    }

    /** A post-only order that would cross the spread is rejected by design. A hedged position reports its own failures. */
    void onOrder(SyntheticOrder order, long nowNs) {
        final OrderState state = order.state();
        if (state == OrderState.REJECTED) {
            if (!order.terms().isPostOnly()
                    && order.hedgeRole() == HedgeRole.NONE
                    && isEntry(order.shard(), order.terms())
                    && isReported(order.reason(), order.shard())) {
                add(order.shard(), order.reason(), nowNs);
            }
        } else if (rejectedLegs > 0
                && (state.isOnBook() || order.filledLots() > 0)
                && !order.terms().isReduceOnly()) {
            for (int leg = 0; leg < legs(); leg++) {
                if (shards.get(leg) == order.shard()) {
                    clear(leg);
                }
            }
        }
    }

    private boolean isEntry(Shard shard, OrderTerms terms) {
        return !terms.isReduceOnly() && terms.side().sign() * heldLots(shard) >= 0;
    }

    private long heldLots(Shard shard) {
        return shard.owners().units(strategyId) / shard.instrument().unitsPerLot();
    }

    /** The state shows a halt or outage for as long as it lasts. A position that has reached its limit is no fault. */
    private boolean isReported(RejectReason reason, Shard shard) {
        return switch (reason) {
            case WRONG_STATE,
                    HALTED,
                    REDUCING,
                    NO_LIMITS,
                    NO_GATEWAY,
                    SHARD_IN_DOUBT,
                    STALE_BOOK,
                    INSTRUMENT_CLOSED,
                    STALE_VALUATION,
                    PRICES_NOT_LIVE,
                    MARGIN_UNKNOWN,
                    NO_BUDGET,
                    UNOWNED_POSITION,
                    SHARED_BACKSTOP,
                    DELISTING,
                    LEVERAGE_PENDING,
                    LEVERAGE_DIFFERS,
                    LEVERAGE_LIMIT,
                    RETIRED,
                    HEDGE_BLOCKED,
                    TRADE_ENDED,
                    ORDER_RATE -> false;
            case POSITION_LIMIT -> heldLots(shard) == 0;
            default -> true;
        };
    }

    void add(Shard shard, RejectReason reason, long nowNs) {
        for (int leg = 0; leg < legs(); leg++) {
            if (shards.get(leg) == shard) {
                rejectedLegs += counts[leg] == 0 ? 1 : 0;
                firstNs[leg] = counts[leg] == 0 ? nowNs : firstNs[leg];
                counts[leg]++;
                reasons[leg] = reason;
                latestNs[leg] = nowNs;
            }
        }
    }

    void clear() {
        for (int leg = 0; leg < legs(); leg++) {
            clear(leg);
        }
    }

    private void clear(int leg) {
        rejectedLegs -= counts[leg] == 0 ? 0 : 1;
        counts[leg] = 0;
    }

    /** A leg is an index into {@link StrategySlot#shards}. */
    public int legs() {
        return Math.min(counts.length, shards.end());
    }

    public long count(int leg) {
        return counts[leg];
    }

    /** Of the latest rejection, if there is one. {@link RejectReason#NONE} stands for the venue's own reason. */
    public RejectReason reason(int leg) {
        return reasons[leg];
    }

    /** From the first rejection to the latest. */
    public long durationNs(int leg) {
        return latestNs[leg] - firstNs[leg];
    }

    public long latestNs(int leg) {
        return latestNs[leg];
    }
}
