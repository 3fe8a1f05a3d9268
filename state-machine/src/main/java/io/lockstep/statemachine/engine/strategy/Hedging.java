package io.lockstep.statemachine.engine.strategy;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import org.jspecify.annotations.Nullable;

/**
 * The hedged position on a tick strategy's two legs. The engine keeps it hedged, also while the strategy is stopped. A request adopts what
 * the legs hold, and repeating one costs nothing. Only a callback may call these methods.
 */
public final class Hedging {
    private final StrategyContext context;

    Hedging(StrategyContext context) {
        this.context = context;
    }

    /** Moves the first leg to a signed quantity in slices, and hedges each. It ends {@link #hedgeFills}, and is ignored during an exit. */
    public Hedging target(long lots) {
        if (lots < 0 && context.shard().instrument().kind().isSpot()) {
            throw new IllegalArgumentException(
                    "the hedged target is " + lots + " lots, but spot cannot be sold short: use 0 or more");
        }
        final HedgedPosition position = open();
        if (lots == 0 || context.slot("hedge").state() == StrategyState.RUNNING) {
            position.requestTarget(lots);
        }
        return this;
    }

    /** Hedges each fill of the strategy's orders on the first leg. Those that could not be hedged are rejected or cancelled. */
    public Hedging hedgeFills() {
        open().requestFillHedging();
        return this;
    }

    /** @throws IllegalArgumentException if the value is out of range */
    public Hedging set(HedgeSetting setting, long value) {
        open().set(setting, value);
        return this;
    }

    /** The first leg's target. The engine lowers it when a leg is reduced from outside. */
    public long targetLots() {
        final HedgedPosition position = find();
        return position == null ? 0 : position.targetLots();
    }

    /** The sum of both legs in lots of the first, rounded toward zero. */
    public long imbalanceLots() {
        final HedgedPosition position = find();
        return position == null
                ? 0
                : position.imbalanceUnits() / position.first().unitsPerLot();
    }

    /** Whether it holds nothing, and has no order but exits. */
    public boolean isFlat() {
        final HedgedPosition position = find();
        return position == null || position.isFlat();
    }

    /** Whether failed hedges have paused it until an operator resumes the strategy. */
    public boolean isPaused() {
        final HedgedPosition position = find();
        return position != null && position.isPaused();
    }

    /** Why a leg cannot trade; {@code NONE} if nothing is waiting for one. */
    public RejectReason obstacle() {
        final HedgedPosition position = find();
        return position == null ? RejectReason.NONE : position.obstacle();
    }

    private @Nullable HedgedPosition find() {
        return context.shard().owners().hedge(context.slot("hedge").strategyId());
    }

    private HedgedPosition open() {
        final HedgedPosition known = find();
        final Shard second = context.otherShard();
        if (known != null) {
            return known;
        } else if (second == null) {
            throw new IllegalStateException(
                    "a hedge needs two legs, but the strategy has one: add other-shard to its definition");
        }
        context.host().requireHedgeable(context.shard(), second);
        return context.host().openHedge(context.shard(), second);
    }
}
