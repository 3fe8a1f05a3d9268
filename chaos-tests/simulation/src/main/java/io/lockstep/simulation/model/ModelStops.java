package io.lockstep.simulation.model;

import static io.lockstep.simulation.model.Amounts.whole;

import io.lockstep.statemachine.engine.RejectReason;
import io.lockstep.statemachine.engine.ledger.LedgerKind;
import io.lockstep.statemachine.engine.order.Algorithm;
import io.lockstep.statemachine.engine.order.ListKind;
import io.lockstep.statemachine.engine.order.OrderType;
import io.lockstep.statemachine.engine.order.Side;
import io.lockstep.statemachine.engine.order.TimeInForce;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/** Orders that wait for a price and then close something are carried out, whatever is in their way at that moment. */
final class ModelStops {
    private final ModelWorld world;
    private final ModelWorker worker;

    ModelStops(ModelWorld world, ModelWorker worker) {
        this.world = world;
        this.worker = worker;
    }

    /** So are the exits of brackets. */
    boolean isReliedOn(ModelOrder order) {
        return ModelBrackets.isExit(order) || closes(order) || order.displaces;
    }

    boolean closes(ModelOrder order) {
        final boolean isUrgent = ModelOrder.waitsForPrice(order.leg.type()) && order.leg.algorithm() != Algorithm.TWAP;
        return isUrgent && (sellsFromWallet(order) || closable(order).signum() > 0);
    }

    private static boolean sellsFromWallet(ModelOrder order) {
        return order.shard.instrument.isSpot() && order.leg.side() == Side.SELL && !order.leg.reduceOnly();
    }

    /** Of the position. */
    private BigInteger closable(ModelOrder order) {
        return world.positionLots(order.shard).multiply(whole(-order.leg.side().sign()));
    }

    /** Null where nothing says how much there is. */
    private @Nullable BigInteger held(ModelOrder order) {
        if (order.leg.reduceOnly()) {
            return closable(order);
        }
        final ModelInstrument instrument = order.shard.instrument;
        final int account = order.shard.account.id;
        return sellsFromWallet(order) && world.ledger.isOpened(account, instrument.quantityAsset())
                ? world.ledger
                        .balance(LedgerKind.WALLET, account, instrument.quantityAsset())
                        .divide(instrument.units(BigInteger.ONE))
                : null;
    }

    private BigInteger others(ModelOrder order) {
        return whole(world.working(order.shard, order.leg.side()) - order.reserved());
    }

    void fit(ModelOrder order) {
        final BigInteger held = held(order);
        if (held == null) {
            return;
        }
        final BigInteger steps = held.subtract(held.remainder(whole(order.shard.instrument.rules.quantityStepLots())));
        if (steps.signum() > 0 && steps.compareTo(whole(order.leaves())) < 0) {
            order.quantity = order.filled() + steps.longValueExact();
        }
    }

    /** It asks for no more than there is. What rests beside it and has the same owner must go where that is not enough for both. */
    boolean mustWait(ModelOrder due) {

        final BigInteger held = held(due);
        if (held == null || hasOthers(due) || whole(due.leaves()).compareTo(held.subtract(others(due))) <= 0) {
            return false;
        }
        for (ModelOrder other : world.open.values()) {
            if (other != due && isInTheWay(other, due)) {
                other.list = ListKind.OCO;
                due.list = ListKind.OCO;
                other.partner = due;
                due.partner = other;
                worker.end(other, RejectReason.LIST_ENDED);
                return true;
            }
        }
        return false;
    }

    private static boolean isInTheWay(ModelOrder other, ModelOrder due) {
        final boolean rests = other.leg.type() == OrderType.LIMIT
                || other.leg.type() == OrderType.STOP_LIMIT
                || other.leg.type() == OrderType.TAKE_PROFIT_LIMIT;
        final TimeInForce time = other.leg.timeInForce();
        return other.isLive()
                && other.shard == due.shard
                && other.strategy == due.strategy
                && other.leg.side() == due.leg.side()
                && rests
                && (time == TimeInForce.GTC || time == TimeInForce.GTD)
                && !hasOthers(other);
    }

    /** Whether it hangs together with others. */
    private static boolean hasOthers(ModelOrder order) {
        return switch (order.list) {
            case SINGLE -> false;
            case OCO -> order.partner != null && !order.partner.hasEnded();
            case OTO, BRACKET -> true;
        };
    }

    /** Whether a refusal may be over soon: also where others have what it is to close, and may leave it. */
    boolean mayPass(ModelOrder order, RejectReason reason) {
        if (!isReliedOn(order) || ModelBrackets.mayPass(order, reason)) {
            return isReliedOn(order);
        }
        final BigInteger held = held(order);
        return (reason == RejectReason.REDUCE_ONLY || reason == RejectReason.BALANCE)
                && (held == null || held.signum() > 0)
                && others(order).signum() > 0;
    }
}
