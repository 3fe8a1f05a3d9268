package io.lockstep.gatewayegress.outbox;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.OwnerTags;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.codecs.outbox.TimeInForce;
import io.lockstep.statemachine.wire.LotFractions;

/**
 * An attempt to be sent to the venue, once.
 *
 * @param reduceOnly whether it may only make the position smaller, also by the venue's count
 * @param priceTicks the limit price; of a STOP_MARKET order, the last price that triggers it
 * @param committedTimeNs the log's time of it: signed, so that the venue refuses it when it comes late
 * @param deadlineNs after this it must not be sent
 * @param causeTimeNs receive time of the market data that led to it; 0 is none
 * @param offsetExit whether it closes its owner's position, although the account's net position may grow
 * @param lotFraction the quantity beyond {@code quantityLots}, in 10^-12 of a lot
 */
public record PlaceRequest(
        AttemptId id,
        long epoch,
        Side side,
        OrderType type,
        TimeInForce timeInForce,
        boolean postOnly,
        boolean reduceOnly,
        long priceTicks,
        long quantityLots,
        long committedTimeNs,
        long deadlineNs,
        long causeTimeNs,
        boolean offsetExit,
        long lotFraction) {
    /** A request that is not an offset exit. */
    public PlaceRequest(
            AttemptId id,
            long epoch,
            Side side,
            OrderType type,
            TimeInForce timeInForce,
            boolean postOnly,
            boolean reduceOnly,
            long priceTicks,
            long quantityLots,
            long committedTimeNs,
            long deadlineNs,
            long causeTimeNs) {
        this(
                id,
                epoch,
                side,
                type,
                timeInForce,
                postOnly,
                reduceOnly,
                priceTicks,
                quantityLots,
                committedTimeNs,
                deadlineNs,
                causeTimeNs,
                false,
                0);
    }

    /** As the engine says it. */
    public static PlaceRequest of(PlaceOrderDecoder m) {
        return new PlaceRequest(
                new AttemptId(m.shardId(), m.orderId(), m.attempt(), OwnerTags.ofOutput(m)),
                m.epoch(),
                m.side(),
                m.orderType(),
                m.timeInForce(),
                m.flags().postOnly() && m.orderType() != OrderType.STOP_MARKET,
                m.flags().reduceOnly(),
                m.priceTicks(),
                m.quantityLots(),
                m.committedTimeNs(),
                m.deadlineNs(),
                m.causeTimeNs(),
                m.flags().offsetExit(),
                LotFractions.of(m));
    }

    /** The exact quantity, as a venue reads it. */
    public String quantity(VenueShard shard) {
        return lotFraction == 0
                ? Decimals.plain(quantityLots, shard.quantityExponent())
                : LotFractions.lots(quantityLots, lotFraction)
                        .movePointRight(shard.quantityExponent())
                        .toPlainString();
    }
}
