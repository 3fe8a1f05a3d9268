package io.lockstep.venue.exchange.request;

import io.lockstep.venue.exchange.listing.Market;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A request of an account, and the parameters that the venue knows for it. */
public enum Operation {
    PLACE(
            "symbol side type timeInForce quantity price newClientOrderId newOrderRespType selfTradePreventionMode",
            "quoteOrderQty strategyId strategyType stopPrice trailingDelta icebergQty computeCommissionRates"
                    + " pegPriceType pegOffsetType pegOffsetValue",
            "positionSide reduceOnly closePosition workingType priceProtect priceMatch goodTillDate stopPrice"
                    + " activationPrice callbackRate"),
    /** By an account with one wallet. */
    PLACE_UNIFIED(
            "symbol side type timeInForce quantity price newClientOrderId tag stopPrice triggerBy ids",
            "quoteOrderQty",
            "positionSide reduceOnly"),
    BATCH("", "", "batchOrders symbol orderIdList origClientOrderIdList"),
    CANCEL("symbol orderId origClientOrderId", "newClientOrderId cancelRestrictions", ""),
    CANCEL_ALL("symbol", "", ""),
    CANCEL_REPLACE(
            "",
            "symbol side type timeInForce quantity price newClientOrderId newOrderRespType selfTradePreventionMode"
                    + " quoteOrderQty strategyId strategyType stopPrice trailingDelta icebergQty cancelReplaceMode"
                    + " cancelOrderId cancelOrigClientOrderId cancelNewClientOrderId cancelRestrictions"
                    + " orderRateLimitExceededMode pegPriceType pegOffsetType pegOffsetValue",
            ""),
    SHRINK("", "symbol orderId origClientOrderId newClientOrderId newQty", ""),
    MODIFY("", "", "symbol orderId origClientOrderId side quantity price priceMatch modifyId"),
    AMEND("symbol orderId origClientOrderId price quantity", "", ""),
    STATUS("symbol orderId origClientOrderId", "", ""),
    OPEN_ORDERS("symbol", "", ""),
    ALL_ORDERS("symbol orderId startTime endTime limit", "", ""),
    FORCED("", "", "symbol autoCloseType startTime endTime limit"),
    COUNTDOWN("", "", "symbol countdownTime"),
    ALGO(
            "",
            "",
            "algoType symbol side positionSide type timeInForce quantity price triggerPrice workingType priceMatch"
                    + " closePosition priceProtect reduceOnly activatePrice activationPrice callbackRate clientAlgoId"
                    + " newOrderRespType selfTradePreventionMode goodTillDate algoId algoid clientalgoid startTime endTime"
                    + " page limit"),
    ALGO_UNIFIED(
            "algoType symbol side type quantity triggerPrice workingType clientAlgoId algoId newClientOrderId tag dialectType",
            "",
            "positionSide reduceOnly"),
    LEVERAGE("", "", "symbol leverage"),
    MARGIN_TYPE("", "", "symbol marginType"),
    GENERAL(
            "symbol",
            "omitZeroBalances orderId startTime endTime limit fromPreventedMatchId preventedMatchId fromAllocationId",
            "dualSidePosition multiAssetsMargin feeBurn type startTime endTime limit amount positionSide"),
    TRADES("symbol orderId startTime endTime fromId limit", "", ""),
    ACCOUNT("", "omitZeroBalances", ""),
    WALLET("", "", ""),
    POSITIONS("symbol", "", ""),
    INCOMES("", "", "symbol incomeType startTime endTime page limit"),
    LIST_OCO("", ListKind.OCO.parameters(), ""),
    LIST_OTO("", ListKind.OTO.parameters(), ""),
    LIST_OTOCO("", ListKind.OTOCO.parameters(), ""),
    LIST_OLD_OCO("", ListKind.OLD_OCO.parameters(), ""),
    LIST_CANCEL("", "symbol orderListId listClientOrderId newClientOrderId", ""),
    LIST_STATUS("", "orderListId origClientOrderId", ""),
    LIST_OPEN("", "", ""),
    LIST_ALL("", "fromId startTime endTime limit", ""),
    SUBSCRIBE("", "", "");

    private static final String EVERYWHERE = "timestamp recvWindow signature apiKey returnRateLimits";

    private final String both;
    private final String spotOnly;
    private final String usdmOnly;

    Operation(String both, String spotOnly, String usdmOnly) {
        this.both = both;
        this.spotOnly = spotOnly;
        this.usdmOnly = usdmOnly;
    }

    /** Placing such a list. */
    public static Operation of(ListKind kind) {
        return switch (kind) {
            case OCO -> LIST_OCO;
            case OTO -> LIST_OTO;
            case OTOCO -> LIST_OTOCO;
            case OLD_OCO -> LIST_OLD_OCO;
        };
    }

    /** The parameters of each in a market. */
    private static final class Known {
        private static final Map<Operation, Set<String>> SPOT = in(Market.SPOT);
        private static final Map<Operation, Set<String>> USDM = in(Market.USDM);

        private static Map<Operation, Set<String>> in(Market market) {
            final Map<Operation, Set<String>> known = new EnumMap<>(Operation.class);
            for (final Operation each : values()) {
                final String ofMarket = market == Market.SPOT ? each.spotOnly : each.usdmOnly;
                final String words = EVERYWHERE + " " + each.both + " " + ofMarket;
                known.put(each, new HashSet<>(List.of(words.trim().split(" +"))));
            }
            return known;
        }
    }

    boolean knows(Market market, String parameter) {
        return (market == Market.SPOT ? Known.SPOT : Known.USDM)
                .getOrDefault(this, Set.of())
                .contains(parameter);
    }
}
