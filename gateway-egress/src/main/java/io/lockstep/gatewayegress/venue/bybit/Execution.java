package io.lockstep.gatewayegress.venue.bybit;

import io.lockstep.codecs.log.FillOrigin;
import io.lockstep.codecs.log.Side;
import io.lockstep.codecs.outbox.PositionSide;
import io.lockstep.codecs.venue.TextIds;
import io.lockstep.gatewayegress.outbox.VenueShard;
import io.lockstep.gatewayegress.venue.DamagedFill;
import io.lockstep.gatewayegress.venue.VenueTrade;
import io.lockstep.gatewayegress.venue.protocol.AssetNames;
import io.lockstep.gatewayegress.venue.protocol.FlatJson;
import io.lockstep.gatewayegress.venue.protocol.VenueNumbers;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A fill as Bybit reports it, on the stream and in the history.
 *
 * @param sequence shared by the fills of one match
 * @param leaves the order's remaining quantity
 */
record Execution(VenueTrade trade, long sequence, BigDecimal leaves) {
    /** The history's own order is arbitrary within a millisecond. */
    static final Comparator<Execution> OLDEST_FIRST = Comparator.<Execution>comparingLong(
                    each -> each.trade.venueTimeNs())
            .thenComparingLong(Execution::sequence)
            .thenComparing(Execution::leaves, Comparator.reverseOrder());

    private static final List<Map.Entry<String, String>> BLANK_FILL = List.of(
            Map.entry("orderId", "0"),
            Map.entry("orderLinkId", ""),
            Map.entry("execType", "Trade"),
            Map.entry("side", "Buy"),
            Map.entry("execPrice", DamagedFill.NO_AMOUNT),
            Map.entry("execQty", DamagedFill.NO_AMOUNT),
            Map.entry("feeCurrency", ""),
            Map.entry("execFee", "0"),
            Map.entry("isMaker", "false"),
            Map.entry("execTime", "0"));

    /**
     * Funding and session settlement are listed as executions, but change no position. A stock split changes one without a
     * trade, which the comparison of positions reports.
     */
    static boolean isFill(FlatJson json, String p) throws IOException {
        return !List.of("Funding", "Settle", "CorporateAction").contains(AssetNames.symbol(json.text(p + "execType")));
    }

    /** An execution has no position index, so in hedge mode its side and whether it closes something identify the position. */
    static boolean isOf(VenueShard shard, FlatJson json, String p) throws IOException {
        if (!shard.symbol().equals(AssetNames.symbol(json.text(p + "symbol")))) {
            return false;
        }
        final boolean closes = BybitDialect.amount(json, p + "closedSize").signum() > 0;
        final boolean isLong = (side(json, p) == Side.BUY) != closes;
        return shard.positionSide() != (isLong ? PositionSide.SHORT : PositionSide.LONG);
    }

    /** A row of the history, if it is one of the shard's fills. */
    static Optional<Execution> listed(FlatJson json, String p, VenueShard shard) throws IOException {
        try {
            return isFill(json, p) && isOf(shard, json, p) ? Optional.of(read(json, p, shard)) : Optional.empty();
        } catch (IOException e) {
            throw DamagedFill.salvage(e, json, p, shard, BLANK_FILL, (row, _) -> trade(row, p, shard));
        }
    }

    static Execution read(FlatJson json, String p, VenueShard shard) throws IOException {
        return new Execution(
                trade(json, p, shard),
                BybitDialect.amount(json, p + "seq").longValue(),
                BybitDialect.amount(json, p + "leavesQty"));
    }

    /** An order without a client id is identified by the venue's id, which avoids a query for its owner. */
    private static VenueTrade trade(FlatJson json, String p, VenueShard shard) throws IOException {
        final VenueTrade.OriginalIds ids =
                new VenueTrade.OriginalIds(BybitDialect.id(json, p + "execId"), BybitDialect.id(json, p + "orderId"));
        final FillOrigin origin = switch (json.text(p + "execType")) {
            case "BustTrade" -> FillOrigin.LIQUIDATION;
            case "AdlTrade" -> FillOrigin.DELEVERAGING;
            case "Delivery" -> FillOrigin.SETTLEMENT;
            default -> FillOrigin.ORDER;
        };
        final String name = json.text(p + "orderLinkId");
        final String price = json.text(p + "execPrice");
        final BigDecimal fee = VenueNumbers.decimal(json.text(p + "execFee"));
        final String feeAsset = fee.signum() == 0 ? "" : feeAsset(json, p, shard, fee.signum() > 0);
        final long feeUnits = VenueNumbers.feeUnits(fee, feeAsset, shard);
        return new VenueTrade(
                name.isEmpty() ? ids.order() : name,
                TextIds.number(ids.order()),
                TextIds.number(ids.trade()),
                side(json, p),
                origin == FillOrigin.ORDER
                        ? VenueNumbers.exact(price, shard.priceExponent())
                        : VenueNumbers.calculatedPrice(price, shard.priceExponent()),
                VenueNumbers.wholeLots(json.text(p + "execQty"), shard.quantityExponent()),
                feeUnits,
                feeUnits == 0 ? "" : feeAsset,
                json.flag(p + "isMaker"),
                json.timeNs(p + "execTime"),
                origin,
                ids,
                VenueNumbers.lotFraction(json.text(p + "execQty"), shard.quantityExponent()));
    }

    /** Unless it is named, a spot fee is in the asset received, and a rebate in the asset paid. */
    private static String feeAsset(FlatJson json, String p, VenueShard shard, boolean isPaid) throws IOException {
        final String named = json.optional(p + "feeCurrency");
        if (!named.isEmpty()) {
            return AssetNames.checked(named);
        }
        return shard.isSpot() && (side(json, p) == Side.BUY) == isPaid ? shard.baseAsset() : shard.settleAsset();
    }

    private static Side side(FlatJson json, String p) throws IOException {
        return switch (json.text(p + "side")) {
            case "Buy" -> Side.BUY;
            case "Sell" -> Side.SELL;
            default -> throw new IOException("unknown side " + json.text(p + "side"));
        };
    }
}
