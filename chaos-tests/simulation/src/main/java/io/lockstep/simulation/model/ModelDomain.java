package io.lockstep.simulation.model;

import io.lockstep.statemachine.engine.order.ExecutionKind;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import java.util.stream.Stream;

/**
 * The inputs whose effect the model predicts. It has no exits, and moves no position between owners, so it leaves out whatever could
 * need either. {@code check-engine --explore} and the position worlds check those against the manual.
 */
public final class ModelDomain {
    private final ModelWorld world;
    private final int strategyShard;

    /** @param strategyShard the derivative shard on which the strategies trade, and the operator does not */
    public ModelDomain(ModelWorld world, int strategyShard) {
        this.world = world;
        this.strategyShard = strategyShard;
    }

    public boolean includes(Input input) {
        return switch (input) {
            case Input.Submit submit ->
                submit.legs().size() != submit.kind().legs()
                        || !ModelOrders.canHang(submit.kind(), submit.legs())
                        || submit.legs().stream().allMatch(leg -> includesOrder(submit, leg));
            case Input.Report report -> report.kind() != ExecutionKind.FILL || includesFill(report);
            case Input.Correct correct -> correct.shard() != strategyShard;
            case Input.DefineStrategy define ->
                define.shard() == strategyShard
                        || !world.shards.containsKey(define.shard())
                        || world.strategies.containsKey(define.strategy());
            case Input.CommandStrategy command -> !closesPosition(command);
            case Input.PublicTrade trade ->
                trade.lots() != ModelProber.EXITS_AT
                        || world.open.values().stream()
                                .noneMatch(order -> order.isReduction && order.strategy != ModelWorld.OPERATORS);
            default -> true;
        };
    }

    private boolean closesPosition(Input.CommandStrategy command) {
        final ModelProber strategy = world.strategies.get(command.strategy());
        return strategy != null
                && (strategy.heldLots != 0
                        || world.open.values().stream().anyMatch(order -> order.strategy == strategy.id))
                && (command.action() == StrategyAction.GRACEFUL_EXIT || command.action() == StrategyAction.FORCE_EXIT);
    }

    private boolean includesOrder(Input.Submit submit, Input.Leg leg) {
        final ModelShard shard = world.shards.get(leg.shard());
        if (shard == null) {
            return true;
        }
        if (shard.id == strategyShard || submit.kind() == ListKind.BRACKET || hasStopEntryAgainst(shard, leg.side())) {
            return false;
        }
        final long held = world.closable(shard, ModelWorld.OPERATORS, leg.side());
        if (isConditional(submit.kind(), leg)) {
            return held <= 0
                    && leg.quantity() > 0
                    && !shard.instrument.isSpot()
                    && !ModelReductions.mustReduce(shard, leg)
                    && submit.legs().stream().allMatch(other -> other.side() == leg.side())
                    && against(shard, leg.side()).findAny().isEmpty();
        }
        final boolean isClose = submit.kind() == ListKind.SINGLE && leg.reduceOnly() && ModelReductions.isUrgent(leg);
        return !isClose
                || leg.quantity() > held
                || (world.working(shard, leg.side()) <= held - leg.quantity()
                        && !ModelReductions.isClose(ModelWorld.OPERATORS, leg));
    }

    private boolean includesFill(Input.Report fill) {
        final ModelShard shard = world.shards.get(fill.shard());
        if (shard == null) {
            return true;
        }
        final ModelOrder order = ModelReports.orderOf(world, shard, fill);
        final ModelOrder named = world.order(fill.order());
        final Side side = order == null ? fill.side() : order.leg.side();
        if (hasStopEntryAgainst(shard, side)) {
            return false;
        } else if (order == null) {
            final boolean isOfLostAttempt = named != null && named.shard == shard && named.leg.side() == side;
            final boolean awaitsWallet =
                    shard.instrument.isSpot() && shard.isUnowned && !new ModelCoins(world).isKnown(shard);
            return !isOfLostAttempt
                    && !(awaitsWallet && side == Side.SELL)
                    && world.strategies.values().stream().allMatch(each -> each.shard != shard || each.heldLots == 0);

        } else if (order.isReduction && fill.lots() > world.closable(shard, order.strategy, side)) {
            return shard.instrument.isSpot();
        } else if (order.strategy == ModelWorld.OPERATORS) {
            return true;
        }
        // The strategy responds with a close, for which a resting order would have to give way.
        return against(shard, side).allMatch(ModelOrder::isAtMarket)
                && (shard.suspense.signum() == 0 || !shard.isLate(fill));
    }

    private static boolean isConditional(ListKind kind, Input.Leg leg) {
        return kind == ListKind.OCO || ModelOrder.waitsForPrice(leg.type());
    }

    /** Such an order would become the exit of a position on this side. */
    private boolean hasStopEntryAgainst(ModelShard shard, Side side) {
        return against(shard, side).anyMatch(order -> isConditional(order.list, order.leg));
    }

    private Stream<ModelOrder> against(ModelShard shard, Side side) {
        return world.open.values().stream().filter(order -> order.shard == shard && order.leg.side() != side);
    }
}
