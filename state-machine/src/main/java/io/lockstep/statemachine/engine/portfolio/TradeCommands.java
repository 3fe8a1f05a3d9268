package io.lockstep.statemachine.engine.portfolio;

import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.Money;
import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.Slots;
import io.lockstep.statemachine.engine.order.ExitPolicies;
import io.lockstep.statemachine.engine.order.ExitPolicy;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.SyntheticOrder;

/** An operator's commands on one owner's position. */
public final class TradeCommands {
    private final Slots<Shard> shards;
    private final ExitPolicies policies;
    private final Levels levels;

    public TradeCommands(Slots<Shard> shards, ExitPolicies policies, Levels levels) {
        this.shards = shards;
        this.policies = policies;
        this.levels = levels;
    }

    /** A price that the market has reached is rejected, because a typing error would otherwise close the position. */
    public RejectReason setStop(int shardId, int namedId, long ticks) {
        final RejectReason reason = checkTrade(shardId, namedId);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        final Shard shard = shards.get(shardId);
        final int ownerId = commands().resolveOwner(shard, namedId);
        final long held = heldLots(shard, ownerId);
        final long touchTicks = OrderSizes.touchTicks(shard, -held);
        if (ticks <= 0 || ticks % shard.instrument().priceStepTicks() != 0) {
            return RejectReason.PRICE_STEP;
        } else if (touchTicks > 0 && Long.signum(held) * (touchTicks - ticks) <= 0) {
            return RejectReason.TRIGGER_PRICE;
        }
        final PortfolioLeg leg = shard.owners().find(ownerId);
        if (leg == null) {
            return commands().setStop(shard, ownerId, closingSide(held), Math.abs(held), ticks);
        }
        final boolean isReversing =
                Long.signum(leg.target().value()) == -leg.side() || leg.exits().side() == -leg.side();
        if (isReversing || leg.target().closeOut() == Target.CloseOut.EXIT_TRIGGERED) {
            return RejectReason.WRONG_STATE;
        }
        leg.setExit(ExitKind.STOP_LOSS, ticks);
        return RejectReason.NONE;
    }

    /** Closes either a quantity or a fraction. The rest must reach the venue's minimum, because its stop could not be sent otherwise. */
    public RejectReason close(int shardId, int namedId, long quantityLots, long fractionPpm) {
        final RejectReason reason = checkTrade(shardId, namedId);
        if (namedId == Owner.ANY && reason == RejectReason.UNKNOWN_STRATEGY) {
            return commands().closeOffsets(shards.get(shardId));
        } else if (reason == RejectReason.REDUCE_ONLY && fractionPpm == Money.PPM) {
            return commands().closeRemainder(shards.get(shardId), namedId) ? RejectReason.NONE : reason;
        } else if (reason != RejectReason.NONE) {
            return reason;
        }
        final Shard shard = shards.get(shardId);
        final int ownerId = commands().resolveOwner(shard, namedId);
        final long held = heldLots(shard, ownerId);
        if ((quantityLots == 0) == (fractionPpm == 0)
                || quantityLots < 0
                || quantityLots > Math.abs(held)
                || fractionPpm < 0
                || fractionPpm > Money.PPM) {
            return RejectReason.INVALID_VALUE;
        } else if (quantityLots != OrderSizes.toStep(shard, quantityLots)) {
            return RejectReason.QUANTITY_STEP;
        }
        final long lots =
                quantityLots + OrderSizes.toStep(shard, Money.multiplyDivide(Math.abs(held), fractionPpm, Money.PPM));
        final long kept = held - Long.signum(held) * lots;
        if (!OrderSizes.isTradable(shard, kept - held) || (kept != 0 && !OrderSizes.isTradable(shard, -kept))) {
            return RejectReason.QUANTITY_BELOW_MINIMUM;
        } else if (!shard.account().isLeased()) {
            return RejectReason.NO_GATEWAY;
        }
        final PortfolioLeg leg = shard.owners().find(ownerId);
        if (leg == null) {
            return commands().close(shard, ownerId, closingSide(held), lots, kept == 0);
        }
        final Target target = leg.target();
        final boolean isTrading = target.isPending() && !TargetLimits.applies(leg);
        if (kept != 0 && (isTrading || target.isClosingOut() || target.orderId() != SyntheticOrder.NONE)) {
            return RejectReason.WRONG_STATE;
        }
        if (kept == 0) {
            commands().endTrade(leg, true);
        } else {
            leg.reduceManually(kept);
        }
        return RejectReason.NONE;
    }

    private RejectReason checkTrade(int shardId, int namedId) {
        final Shard shard = shards.find(shardId);
        if (!levels.has(Behaviour.TRADE_MANAGEMENT)) {
            return RejectReason.LEVEL_UNKNOWN;
        } else if (shard == null) {
            return RejectReason.UNKNOWN_SHARD;
        }
        final int ownerId = commands().resolveOwner(shard, namedId);
        if (ownerId == ExitPolicy.Commands.NO_OWNER) {
            return RejectReason.UNKNOWN_STRATEGY;
        }
        final long held = heldLots(shard, ownerId);
        if (held == 0) {
            return RejectReason.REDUCE_ONLY;
        }
        return OrderSizes.isTradable(shard, -held) ? RejectReason.NONE : RejectReason.QUANTITY_BELOW_MINIMUM;
    }

    private ExitPolicy.Commands commands() {
        return policies.current().commands();
    }

    private static long heldLots(Shard shard, int ownerId) {
        return OrderSizes.toStep(
                shard, shard.owners().units(ownerId) / shard.instrument().unitsPerLot());
    }

    private static Side closingSide(long heldLots) {
        return heldLots > 0 ? Side.SELL : Side.BUY;
    }
}
