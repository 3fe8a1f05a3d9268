package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.Execution;
import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.PaperOrder;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.entry.AlgoTerms;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.exchange.order.OrderStatus;
import io.lockstep.venue.exchange.order.OrderTerms;
import io.lockstep.venue.exchange.order.PaperTrade;
import io.lockstep.venue.exchange.order.PositionSide;
import io.lockstep.venue.face.Row;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;

/** Orders and trades, as OKX tells them. */
final class OrderRows {
    /** The name of cancels by a countdown. */
    static final String COUNTDOWN = "cancel-all-after";

    /** How the exchange calls orders that nobody gave a name. */
    private static final String UNNAMED = "paper-";

    /** Values of amendSource. */
    private static final String BY_USER = "1";

    private static final String BY_REDUCE_ONLY = "4";

    private final PaperVenue venue;
    private final AccountModes modes;

    OrderRows(PaperVenue venue, AccountModes modes) {
        this.venue = venue;
        this.modes = modes;
    }

    static String name(PaperOrder order) {
        return order.clientOrderId().startsWith(UNNAMED)
                        || order.clientOrderId().startsWith(AlgoTerms.UNNAMED)
                        || order.isForced()
                ? ""
                : order.clientOrderId();
    }

    /** The beginning of an answer about an order. */
    static Row brief(PaperOrder order) {
        return new Row()
                .put("clOrdId", name(order))
                .put("ordId", order.orderId())
                .put("tag", order.text("tag", ""))
                .put("ts", VenueTime.toMs(order.acceptedNs()));
    }

    /** An order as REST tells it. */
    Row order(Instrument instrument, PaperOrder order) {
        final OrderTerms terms = order.terms();
        final List<PaperTrade> trades = trades(order);
        final String money = order.text("quoteOrderQty", "");
        final boolean isMarket = terms.type().isMarket();
        final Row row = new Row()
                .put("instType", instrument.instType())
                .put("instId", instrument.instId())
                .put("ordId", order.orderId())
                .put("clOrdId", name(order))
                .put("tag", order.text("tag", ""))
                .put("px", isMarket ? "" : instrument.price(terms.priceTicks()))
                .put("sz", money.isEmpty() ? instrument.size(terms.quantityLots()) : money)
                .put("tgtCcy", !isMarket || !instrument.isSpot() ? "" : money.isEmpty() ? "base_ccy" : "quote_ccy")
                .put("ordType", type(terms))
                .put("side", side(terms.side()))
                .put("posSide", position(instrument, terms.positionSide()))
                .put(
                        "tdMode",
                        instrument.isSpot()
                                ? modes.spotMode(order.account())
                                : modes.marginMode(order.account(), instrument.listing()))
                .put("state", state(order))
                .put("accFillSz", instrument.size(order.filledLots()))
                .put("avgPx", order.filledLots() == 0 ? "" : average(order))
                .put("lever", instrument.isSpot() ? "" : modes.leverage(order.account(), order.listing()))
                .put("reduceOnly", Boolean.toString(terms.isReduceOnly()))
                .put("category", order.isDeleveraging() ? "adl" : order.isForced() ? "full_liquidation" : "normal")
                .put("cancelSource", cancelSource(order, ""))
                .put("cancelSourceReason", "")
                .put("stpMode", "cancel_maker")
                .put("cTime", VenueTime.toMs(order.acceptedNs()))
                .put("uTime", VenueTime.toMs(order.updatedNs()))
                .put(
                        "tradeQuoteCcy",
                        instrument.isSpot() ? order.listing().rules().quoteAsset() : "")
                .put("isTpLimit", "false")
                .empty(
                        "ccy source stpId algoId algoClOrdId attachAlgoClOrdId pxUsd pxVol pxType quickMgnType tpTriggerPx"
                                + " tpTriggerPxType tpOrdPx slTriggerPx slTriggerPxType slOrdPx")
                .list("attachAlgoOrds", List.of())
                .object("linkedAlgoOrd", new Row().put("algoId", ""));
        return row.and(sums(instrument, trades)).and(lastFill(instrument, trades));
    }

    /** What its trades came to. Fees are negative where they are paid, and always of the quote asset. */
    private static Row sums(Instrument instrument, List<PaperTrade> trades) {
        final BigDecimal fee = trades.stream().map(PaperTrade::exactFee).reduce(BigDecimal.ZERO, BigDecimal::subtract);
        final long profitUnits =
                trades.stream().mapToLong(PaperTrade::realisedUnits).sum();
        return new Row()
                .put("fee", fee.stripTrailingZeros().toPlainString())
                .put("feeCcy", instrument.settleAsset())
                .put("pnl", money(profitUnits))
                .put("rebate", "0")
                .put("rebateCcy", instrument.settleAsset());
    }

    private static Row lastFill(Instrument instrument, List<PaperTrade> trades) {
        if (trades.isEmpty()) {
            return new Row().put("fillSz", "0").empty("fillPx tradeId fillTime");
        }
        final PaperTrade last = trades.getLast();
        return new Row()
                .put("fillPx", instrument.price(last.priceTicks()))
                .put("fillSz", instrument.size(last.quantityLots()))
                .put("tradeId", last.tradeId())
                .put("fillTime", VenueTime.toMs(last.timeNs()));
    }

    /** An order as the stream tells it, with the fill that it is told for. */
    Row event(Instrument instrument, Execution execution) {
        final PaperOrder order = execution.order();
        final PaperTrade trade = execution.trade();
        final boolean isAmended =
                execution.kind() == Execution.Kind.AMENDMENT || execution.kind() == Execution.Kind.REPLACED;
        final Row row = order(instrument, order)
                .put("code", "0")
                .put("msg", "")
                .put("reqId", "")
                .put("amendResult", isAmended ? "0" : "")
                .put(
                        "amendSource",
                        !isAmended ? "" : execution.cancelClientOrderId().isEmpty() ? BY_REDUCE_ONLY : BY_USER)
                .put("cancelSource", cancelSource(order, execution.cancelClientOrderId()))
                .put("notionalUsd", "")
                .put("lastPx", "")
                .empty("fillNotionalUsd fillPnl fillPxVol fillPxUsd fillMarkVol fillFwdPx fillMarkPx fillIdxPx");
        if (trade == null) {
            return row.put("execType", "")
                    .put("fillFee", "0")
                    .put("fillFeeCcy", "")
                    .and(lastFill(instrument, List.of()));
        }
        return row.put("execType", liquidity(order, trade))
                .put("fillFee", trade.exactFee().negate().toPlainString())
                .put("fillFeeCcy", trade.feeAsset())
                .put("fillPnl", money(trade.realisedUnits()));
    }

    /** A trade in the list of fills. One by which the exchange closed a position has a number below zero. */
    Row fill(Instrument instrument, PaperTrade trade) {
        final PaperOrder order = venue.orders().find(trade.orderId());
        final boolean isForced = order != null && order.isForced();
        return new Row()
                .put("instType", instrument.instType())
                .put("instId", instrument.instId())
                .put("tradeId", isForced ? -trade.tradeId() : trade.tradeId())
                .put("ordId", trade.orderId())
                .put("clOrdId", order == null ? "" : name(order))
                .put("billId", Bills.number(trade))
                .put(
                        "subType",
                        order != null && order.isDeleveraging()
                                ? Bills.deleveragingKind(trade)
                                : Bills.kind(trade, isForced))
                .put("tag", order == null ? "" : order.text("tag", ""))
                .put("fillPx", instrument.price(trade.priceTicks()))
                .put("fillSz", instrument.size(trade.quantityLots()))
                .put("fillPnl", money(trade.realisedUnits()))
                .put("side", side(trade.side()))
                .put("posSide", position(instrument, trade.positionSide()))
                .put("execType", order == null ? (trade.isMaker() ? "M" : "T") : liquidity(order, trade))
                .put("fee", trade.exactFee().negate().toPlainString())
                .put("feeCcy", trade.feeAsset())
                .put("ts", VenueTime.toMs(trade.timeNs()))
                .put("fillTime", VenueTime.toMs(trade.timeNs()))
                .put(
                        "tradeQuoteCcy",
                        instrument.isSpot() ? instrument.listing().rules().quoteAsset() : "")
                .empty("fillPxVol fillPxUsd fillMarkVol fillFwdPx fillMarkPx fillIdxPx feeRate");
    }

    /** The trades of an order, the oldest first: they lie between its beginning and its last change. */
    private List<PaperTrade> trades(PaperOrder order) {
        if (order.filledLots() == 0) {
            return List.of();
        }
        final Holding holding = venue.account(order.account()).holdingOf(order.listing());
        return holding.tradesBetween(order.acceptedNs(), order.updatedNs()).stream()
                .filter(trade -> trade.orderId() == order.orderId())
                .toList();
    }

    private static String average(PaperOrder order) {
        return plain(order.listing().averagePrice(order.quoteUnits(), order.filledLots()));
    }

    static String money(BigInteger units) {
        return new BigDecimal(units, -Decimals.MONEY_EXPONENT)
                .stripTrailingZeros()
                .toPlainString();
    }

    static String money(long units) {
        return Decimals.shortest(units, Decimals.MONEY_EXPONENT, 0);
    }

    /** Without zeros at its end. */
    static String plain(String decimal) {
        return decimal.contains(".") ? decimal.replaceFirst("\\.?0+$", "") : decimal;
    }

    private static String liquidity(PaperOrder order, PaperTrade trade) {
        return order.isForced() ? "" : trade.isMaker() ? "M" : "T";
    }

    static String side(OrderSide side) {
        return side.name().toLowerCase(Locale.ROOT);
    }

    static String position(Instrument instrument, PositionSide side) {
        if (instrument.isSpot()) {
            return "";
        }
        return side == PositionSide.BOTH ? "net" : side.name().toLowerCase(Locale.ROOT);
    }

    private static String type(OrderTerms terms) {
        if (terms.type().isMarket()) {
            return "market";
        }
        if (terms.isPostOnly()) {
            return "post_only";
        }
        return switch (terms.timeInForce()) {
            case IOC -> "ioc";
            case FOK -> "fok";
            default -> "limit";
        };
    }

    private static String state(PaperOrder order) {
        return switch (order.status()) {
            case NEW -> "live";
            case PARTIALLY_FILLED -> "partially_filled";
            case FILLED -> "filled";
            default -> "canceled";
        };
    }

    /** Who ended an order, and why, in OKX's numbers. */
    private static String cancelSource(PaperOrder order, String cancelName) {
        if (order.status() == OrderStatus.CANCELED) {
            return cancelName.equals(COUNTDOWN) ? "20" : "1";
        }
        return switch (order.expiryReason()) {
            case "" -> "";
            case "GTX" -> "31";
            case "FOK" -> "13";
            case "IOC", "NO_LIQUIDITY" -> "14";
            default -> "0";
        };
    }
}
