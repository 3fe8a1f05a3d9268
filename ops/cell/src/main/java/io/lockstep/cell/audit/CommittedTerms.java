package io.lockstep.cell.audit;

import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.outbox.OrderType;
import io.lockstep.codecs.outbox.PlaceOrderDecoder;
import io.lockstep.codecs.outbox.Side;
import io.lockstep.codecs.outbox.TimeInForce;
import java.util.concurrent.TimeUnit;

/**
 * What an order was to be when it was committed: an order of another price is not the one that somebody wanted, nor is one
 * that says that it was committed at another time, or may arrive later: the venue goes by that.
 */
record CommittedTerms(
        Side side,
        OrderType type,
        TimeInForce timeInForce,
        boolean isPostOnly,
        long priceTicks,
        long quantityLots,
        long committedTimeNs,
        long deadlineNs) {
    static CommittedTerms of(PlaceOrderDecoder place) {
        return new CommittedTerms(
                place.side(),
                place.orderType(),
                place.timeInForce(),
                place.flags().postOnly(),
                place.priceTicks(),
                place.quantityLots(),
                place.committedTimeNs(),
                place.deadlineNs());
    }

    /** The engine restarts the deadline of a withheld exit when a standby takes over. */
    CommittedTerms restartedAt(long timeNs) {
        return new CommittedTerms(
                side,
                type,
                timeInForce,
                isPostOnly,
                priceTicks,
                quantityLots,
                timeNs,
                timeNs + deadlineNs - committedTimeNs);
    }

    /**
     * Whether it is what arrived at the venue, in the venue's words.
     *
     * @param priceExponent 10 to this power of the quote asset is a tick
     * @param quantityExponent 10 to this power of the base asset is a lot
     */
    boolean isWhatArrived(VenueLedgerFile.Line order, int priceExponent, int quantityExponent) {
        return order.text("side").equals(side.name())
                && order.quantity(quantityExponent) == quantityLots
                && (!order.text("algoId").isEmpty()
                        || isInTime(order)) // the ledger has no window of a conditional order
                && switch (type) {
                    case MARKET -> order.text("type").equals("MARKET");
                    case STOP_MARKET -> isStop(order, priceExponent);
                    default -> isLimit(order, priceExponent);
                };
    }

    private boolean isStop(VenueLedgerFile.Line order, int priceExponent) {
        final boolean isConditional = order.text("type").equals("STOP_MARKET");
        // A spot request in this protocol has no direction: the venue derives it from the last price, which may have
        // passed the trigger.
        final boolean isLate = order.text("type").equals("TAKE_PROFIT")
                && order.text("market").equals("SPOT")
                && order.text("ids").equals("uuid");
        return (isConditional || isLate || order.text("type").equals("STOP_LOSS"))
                && Decimals.parse(order.text(isConditional ? "triggerPrice" : "stopPrice"), priceExponent)
                        == priceTicks;
    }

    /** Binance is told when it was committed and how long it may take; OKX only the end of that. */
    private boolean isInTime(VenueLedgerFile.Line order) {
        final String timestamp = order.text("timestamp");
        final String window = order.text("recvWindow");
        if (order.hasAlphanumericId()) {
            return !window.isEmpty()
                    && Long.parseLong(timestamp) + Long.parseLong(window) == TimeUnit.NANOSECONDS.toMillis(deadlineNs);
        }
        return timestamp.equals(millis(committedTimeNs)) && window.equals(millis(deadlineNs - committedTimeNs));
    }

    private static String millis(long ns) {
        return Long.toString(TimeUnit.NANOSECONDS.toMillis(ns));
    }

    /** Spot has a type of its own for what must not take, USD-M a time in force. */
    private boolean isLimit(VenueLedgerFile.Line order, int priceExponent) {
        final boolean isRightKind = isPostOnly
                ? order.text("type").equals("LIMIT_MAKER")
                        || order.text("timeInForce").equals("GTX")
                : order.text("type").equals("LIMIT")
                        && order.text("timeInForce").equals(timeInForce.name());
        return isRightKind && Decimals.parse(order.text("price"), priceExponent) == priceTicks;
    }
}
