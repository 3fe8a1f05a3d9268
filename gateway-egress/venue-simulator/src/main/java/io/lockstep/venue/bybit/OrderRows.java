package io.lockstep.venue.bybit;

import io.lockstep.venue.exchange.account.PaperIncome;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.ClientOrderIds;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.exchange.order.OrderTerms;
import io.lockstep.venue.exchange.order.PaperTrade;
import io.lockstep.venue.exchange.order.PositionSide;
import io.lockstep.venue.exchange.order.Stop;
import io.lockstep.venue.face.Row;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Orders and executions as Bybit writes them. Execution ids, and the order ids of perpetuals, are unordered UUIDs. */
final class OrderRows {
    private OrderRows() {}

    static UUID uuid(long number) {
        return UUID.nameUUIDFromBytes(Long.toString(number).getBytes(StandardCharsets.US_ASCII));
    }

    static String orderId(Listing listing, long number) {
        return listing.market() == Market.SPOT
                ? Long.toString(number)
                : new UUID(uuid(number).getMostSignificantBits(), number).toString();
    }

    /** The inverse of {@link #orderId}. */
    static long orderNumber(String id) throws Refusal {
        try {
            return id.contains("-") ? UUID.fromString(id).getLeastSignificantBits() : Long.parseLong(id);
        } catch (IllegalArgumentException _) {
            throw new Refusal(VenueError.NO_SUCH_ORDER);
        }
    }

    static String category(Listing listing) {
        return listing.market() == Market.SPOT ? "spot" : "linear";
    }

    static String money(long units) {
        return Decimals.shortest(units, Decimals.MONEY_EXPONENT, 0);
    }

    static String price(Listing listing, long ticks) {
        return Decimals.shortest(ticks, listing.rules().priceExponent(), 0);
    }

    static String size(Listing listing, long lots) {
        return Decimals.shortest(lots, listing.rules().quantityExponent(), 0);
    }

    static String side(OrderSide side) {
        return side == OrderSide.BUY ? "Buy" : "Sell";
    }

    static int positionIndex(PositionSide side) {
        return switch (side) {
            case BOTH -> 0;
            case LONG -> 1;
            case SHORT -> 2;
        };
    }

    static String filter(PaperOrder order) {
        return order.terms().stop() == null ? "Order" : "StopOrder";
    }

    static String linkId(@Nullable PaperOrder order) {
        return order == null
                        || order.isForced()
                        || order.clientOrderId().equals(ClientOrderIds.ofOrder(order.orderId()))
                ? ""
                : order.clientOrderId();
    }

    static Row ids(PaperOrder order) {
        return new Row()
                .put("orderId", orderId(order.listing(), order.orderId()))
                .put("orderLinkId", linkId(order));
    }

    static Row order(PaperOrder order) {
        final Listing listing = order.listing();
        final OrderTerms terms = order.terms();
        final Stop stop = terms.stop();
        return ids(order)
                .put("category", category(listing))
                .put("symbol", listing.symbol())
                .put("side", side(terms.side()))
                .put("orderType", terms.type().isMarket() ? "Market" : "Limit")
                .put(
                        "timeInForce",
                        terms.isPostOnly()
                                ? "PostOnly"
                                : terms.type().isMarket()
                                        ? "IOC"
                                        : terms.timeInForce().name())
                .put("price", price(listing, terms.priceTicks()))
                .put("qty", size(listing, terms.quantityLots()))
                .put("marketUnit", "baseCoin")
                .number("positionIdx", positionIndex(terms.positionSide()))
                .flag("reduceOnly", terms.mustReduce())
                .put("orderStatus", status(order))
                .put("rejectReason", order.expiryReason().equals("GTX") ? "EC_PostOnlyWillTakeLiquidity" : "EC_NoError")
                .put("leavesQty", size(listing, order.status().isOpen() ? order.leavesLots() : 0))
                .put("cumExecQty", size(listing, order.filledLots()))
                .put("cumExecValue", money(order.quoteUnits()))
                .put(
                        "avgPrice",
                        order.filledLots() == 0 ? "" : listing.averagePrice(order.quoteUnits(), order.filledLots()))
                .put("stopOrderType", stop == null ? "" : "Stop")
                .put("triggerPrice", stop == null ? "" : price(listing, stop.ticks()))
                .number("triggerDirection", stop == null ? 0 : stop.isAbove() ? 1 : 2)
                .put("createdTime", VenueTime.toMs(order.acceptedNs()))
                .put("updatedTime", VenueTime.toMs(order.updatedNs()));
    }

    static String status(PaperOrder order) {
        if (!order.isWorking()) {
            return order.status().isOpen() ? "Untriggered" : "Deactivated";
        }
        return switch (order.status()) {
            case NEW -> order.terms().stop() != null && order.terms().type().isMarket() ? "Triggered" : "New";
            case PARTIALLY_FILLED -> "PartiallyFilled";
            case FILLED -> "Filled";
            default ->
                order.filledLots() > 0 && order.listing().market() == Market.SPOT
                        ? "PartiallyFilledCanceled"
                        : "Cancelled";
        };
    }

    /** @param order null if the venue has forgotten it */
    static Row execution(Listing listing, PaperTrade trade, @Nullable PaperOrder order) {
        final boolean closes = trade.positionSide().isClosedBy(trade.side()) || trade.realisedUnits() != 0;
        return new Row()
                .put("category", category(listing))
                .put("symbol", listing.symbol())
                .put("execId", uuid(trade.tradeId()).toString())
                .put("orderId", orderId(listing, trade.orderId()))
                .put("orderLinkId", linkId(order))
                .put("side", side(trade.side()))
                .put("execType", executionType(order))
                .put("execPrice", price(listing, trade.priceTicks()))
                .put("execQty", size(listing, trade.quantityLots()))
                .put("execValue", money(trade.quoteUnits()))
                .put("execFee", trade.exactFee().toPlainString())
                .put("feeCurrency", trade.feeAsset())
                .put("closedSize", size(listing, closes ? trade.quantityLots() : 0))
                .flag("isMaker", trade.isMaker())
                .put("execTime", VenueTime.toMs(trade.timeNs()))
                .number("seq", trade.tradeId());
    }

    /** Funding appears among the executions, with its cost as the fee. */
    static Row funding(PaperIncome income) {
        final String id = uuid(-income.transactionId()).toString();
        return new Row()
                .put("category", "linear")
                .put("symbol", income.symbol())
                .put("execId", id)
                .put("orderId", id)
                .put("execType", "Funding")
                .put("execFee", money(-income.units()))
                .put("execTime", VenueTime.toMs(income.timeNs()))
                .empty("orderLinkId side execPrice execQty");
    }

    static String executionType(@Nullable PaperOrder order) {
        if (order == null || !order.isForced()) {
            return "Trade";
        }
        return order.isDeleveraging() ? "AdlTrade" : "BustTrade";
    }
}
