package io.lockstep.statemachine.engine.strategy.arbitrage;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.hedge.HedgedPosition;
import io.lockstep.statemachine.engine.hedge.Hedges;
import io.lockstep.statemachine.engine.order.SyntheticOrder;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.Strategy;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.statemachine.engine.strategy.Variable;
import org.jspecify.annotations.Nullable;

/**
 * Decides the target of a {@link HedgedPosition}, by its {@link Decision} and {@link PriceSource}. Below behaviour level 10, {@link Execution}
 * sends the orders instead of the engine.
 */
public final class PairStrategy implements Strategy {
    public static final String SPOT_PERP = "spot-perp";
    public static final String PERP_PERP = "perp-perp";
    public static final String MANUAL = "manual";

    private static final long TRADING = 0;
    private static final long GRACEFUL = 1;
    private static final long FORCED = 2;
    private static final long DONE = 3;

    private final StrategyContext context;
    private final Pair pair;
    private final PriceSource prices;
    private final Margin margin;
    private final Execution execution;
    private final @Nullable Carry carry;
    private final Decision decision;
    private final Variable mode;
    private final HedgeSetting[] settings = HedgeSetting.values();

    /** By the ordinals of their settings. */
    private final Slots<Parameter> parameters = new Slots<>();

    private PairStrategy(String kind, StrategyContext context, Shard otherShard) {
        this.context = context;
        pair = new Pair(context, context.shard(), otherShard);
        prices = new PriceSource(context);
        margin = new Margin(context, pair, prices);
        execution = new Execution(context, pair);
        mode = context.variable(TRADING);
        carry = kind.equals(MANUAL) ? null : new Carry(context, pair, prices, execution);
        decision = carry == null ? new Manual(context, pair) : decision(kind, carry);
        onLevel();
        for (HedgeSetting setting : settings) {
            final String name = setting.parameterName();
            for (int i = 0; i < context.parameters().end(); i++) {
                if (context.parameters().get(i).name().equals(name)) {
                    parameters.put(setting.ordinal(), context.parameters().get(i));
                }
            }
        }
    }

    /** Declares what the current behaviour level adds. To be called again after the level has been raised. */
    public void onLevel() {
        if (carry != null) {
            carry.declareForecast();
        }
    }

    private static Decision decision(String kind, Carry carry) {
        return kind.equals(SPOT_PERP) ? new SpotPerp(carry) : new PerpPerp(carry);
    }

    /** @return null for a kind that is none of these, or for shards that are no such pair */
    public static @Nullable Strategy create(String kind, StrategyContext context) {
        final Shard shard = context.shard();
        final Shard otherShard = context.otherShard();
        if (otherShard == null
                || !(Pair.isPossible(shard.instrument(), otherShard.instrument())
                        || (context.has(Behaviour.HEDGED_POSITIONS) && Hedges.canOffset(shard, otherShard)))) {
            return null;
        }
        final boolean isSpotPerp = kind.equals(SPOT_PERP) && isSpot(shard) && !isSpot(otherShard);
        final boolean isPerpPerp = kind.equals(PERP_PERP) && !isSpot(shard) && !isSpot(otherShard);
        return isSpotPerp || isPerpPerp || kind.equals(MANUAL) ? new PairStrategy(kind, context, otherShard) : null;
    }

    public static boolean isKind(String kind) {
        return kind.equals(SPOT_PERP) || kind.equals(PERP_PERP) || kind.equals(MANUAL);
    }

    private static boolean isSpot(Shard shard) {
        return shard.instrument().kind().isSpot();
    }

    @Override
    public void onStart() {
        execution.resume();
        work();
    }

    @Override
    public void onQuote(Shard shard) {
        work();
    }

    @Override
    public void onMark(Shard shard) {
        work();
    }

    @Override
    public void onOrder(SyntheticOrder order) {
        if (!isSupervised()) {
            execution.onOrder(order);
        }
        work();
    }

    @Override
    public void onFill(SyntheticOrder order, long priceTicks, long quantityLots) {
        work();
    }

    @Override
    public void onRejected(Proposal proposal) {
        if (!isSupervised()) {
            execution.onRejected(proposal);
        }
        work();
    }

    @Override
    public void onTimer(int tag) {
        work();
    }

    @Override
    public boolean onExit(boolean force) {
        mode.set(force ? FORCED : GRACEFUL);
        execution.resume();
        work();
        return true;
    }

    private boolean isSupervised() {
        return context.has(Behaviour.HEDGED_POSITIONS);
    }

    /** Creates the position of a pair from an earlier behaviour level. A stopped one has forgotten its target, and keeps what it holds. */
    public HedgedPosition handOver(boolean hasTarget) {
        final HedgedPosition position = position();
        if (hasTarget) {
            position.requestTarget(pair.first().lots(execution.targetUnits()));
        }
        return position;
    }

    /** The log may have lost the pair's first start, which opens its position. */
    public void onRecoveredFill() {
        if (isSupervised()) {
            position();
        }
    }

    public boolean isForcedOut() {
        return mode.get() == FORCED;
    }

    private HedgedPosition position() {
        final HedgedPosition position =
                context.host().openHedge(pair.first().shard(), pair.second().shard());
        for (HedgeSetting setting : settings) {
            final Parameter parameter = parameters.find(setting.ordinal());
            if (parameter != null) {
                position.set(setting, parameter.get());
            }
        }
        return position;
    }

    private void decide(HedgedPosition position) {
        if (mode.get() != TRADING) {
            exitIf(mode.get() != DONE && position.isFlat());
            return;
        }
        final boolean areFresh = prices.areFresh(pair);
        if (areFresh) {
            final Leg first = pair.first();
            position.requestTarget(
                    margin.isCritical() ? 0 : first.lots(decision.targetUnits(first.units(position.targetLots()))));
        }
        position.holdSize(!areFresh || margin.isShort());
    }

    private void work() {
        if (isSupervised()) {
            decide(position());
        } else if (mode.get() == TRADING) {
            trade();
        } else if (mode.get() == GRACEFUL) {
            execution.aim(0);
            execution.work(false);
            exitIf(execution.isClosed() && !execution.closeRest());
        } else if (mode.get() == FORCED) {
            execution.closeAtOnce();
            exitIf(execution.isFlat());
        }
    }

    private void trade() {
        final boolean areFresh = prices.areFresh(pair);
        if (areFresh && margin.isCritical()) {
            execution.aim(0);
        } else if (areFresh) {
            execution.aim(decision.targetUnits(execution.targetUnits()));
        }
        execution.work(areFresh && !margin.isShort());
    }

    private void exitIf(boolean isOver) {
        if (isOver) {
            mode.set(DONE);
            context.exited();
        }
    }
}
