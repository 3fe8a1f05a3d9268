package io.lockstep.gatewayegress.venue.binance;

import io.lockstep.gatewayegress.venue.protocol.FieldList;
import io.lockstep.gatewayegress.venue.protocol.FieldList.Ignored;
import io.lockstep.gatewayegress.venue.protocol.KnownFields;
import java.util.Collection;
import java.util.List;

/**
 * Every field of the messages that a session takes: what is used, and what is left out and why. What stands in neither is
 * in no document that we know. Fields of a list's elements are written with a {@code #} for the element's place; below a
 * {@code *} another list counts.
 */
enum BinanceFields implements KnownFields {
    /** Spot: what became of an order. */
    EXECUTION_REPORT(
            "e s c C S x X i l L n N T t m z",
            terms("o f q p P F g d D j J Q V W b a k uS gP gOT gOV gp eR r"),
            sums("Z Y"),
            new Ignored("send, creation and working times: the time of the trade or update is used", "E O"),
            new Ignored("the venue's internal ids of events and prevented matches", "I v A B u U Cs pl pL pY"),
            new Ignored("whether the order is on the book: follows from its status", "w M")),

    /** USD-M: what became of an order. */
    ORDER_TRADE_UPDATE(
            "e o.s o.c o.S o.x o.X o.i o.l o.L o.n o.N o.T o.t o.m o.z o.ps",
            terms("o.o o.f o.q o.p o.sp o.ot o.wt o.cp o.AP o.cr o.pP o.R o.V o.pm o.gtd o.er"),
            sums("o.ap"),
            new Ignored("send and working times: the time of the trade or update is used", "E T o.W"),
            new Ignored("notional of all open orders: the engine computes it", "o.a o.b"),
            new Ignored("the venue's PnL: the ledger computes it independently", "o.rp"),
            new Ignored("documented as unused", "o.si o.ss"),
            new Ignored("USD-M and COIN-M share a stream: the symbol identifies the market", "st o.st")),

    /** Spot: absolute balances, for the last check; those that are compared are asked for. */
    OUTBOUND_ACCOUNT_POSITION("e u B.#.a B.#.f B.#.l", new Ignored("send time: the update time is used", "E")),
    BALANCE_UPDATE("e a d T", new Ignored("send time: the booking time is used", "E")),
    EXTERNAL_LOCK_UPDATE("e", balances("E a d T")),
    LIST_STATUS(
            "e",
            new Ignored(
                    "the engine emulates order lists, and does not use the venue's",
                    "E s g c l L r C T O.#.s O.#.i O.#.c O")),

    /** USD-M: balances and positions that changed: positions for the last check; what is compared is asked for. */
    ACCOUNT_UPDATE(
            "e T a.m a.P.#.s a.P.#.pa a.P.#.ps",
            balances("E a.B a.B.#.a a.B.#.wb a.B.#.cw a.B.#.bc a.P a.P.#.ep a.P.#.bep a.P.#.cr"
                    + " a.P.#.up a.P.#.mt a.P.#.iw a.P.#.ma st a.st a.S")),
    TRADE_LITE(
            "e",
            new Ignored(
                    "the same trade is reported again with its fee, and only that report is used",
                    "E T s q p m c S L l t i st")),
    ALGO_UPDATE(
            "e T o.caid o.aid o.s o.ps o.X",
            new Ignored(
                    "the terms are constant, and the triggered order is queried",
                    "E o.at o.o o.S o.f o.q o.ai o.ap o.aq o.act o.tp o.p o.V o.wt o.pm o.cp o.pP o.R o.tt o.gtd o.rm o.ia st")),
    ALGO_ORDER(
            "algoId clientAlgoId algoStatus actualOrderId side quantity triggerPrice",
            terms("algoType orderType symbol positionSide timeInForce price icebergQuantity"
                    + " selfTradePreventionMode workingType priceMatch closePosition priceProtect reduceOnly activatePrice"
                    + " callbackRate goodTillDate tpTriggerPrice tpPrice slTriggerPrice slPrice tpOrderType"),
            new Ignored(
                    "the triggered order and its trades are queried",
                    "actualPrice actualQty actualType createTime updateTime triggerTime"),
            new Ignored("confirms a cancellation: the status is sufficient", "code msg")),
    CONDITIONAL_ORDER_TRIGGER_REJECT("e", new Ignored("ALGO_UPDATE reports the rejection too", "E T or.s or.i or.r")),
    ACCOUNT_CONFIG_UPDATE("e ac.s", new Ignored("the symbol's margin terms are queried again", "E T ac.l ai.j st")),
    MARGIN_CALL(
            "e",
            new Ignored(
                    "the engine watches margin and the distance to liquidation itself",
                    "E cw p.#.s p.#.ps p.#.pa p.#.mt p.#.iw p.#.mp p.#.up p.#.mm st")),
    STRATEGY_UPDATE("e", new Ignored("the venue's trading bots are not used", "E T su.si su.st su.ss su.s su.ut su.c")),
    GRID_UPDATE(
            "e",
            new Ignored(
                    "the venue's trading bots are not used",
                    "E T gu.si gu.st gu.ss gu.s gu.r gu.up gu.uq" + " gu.uf gu.mp gu.ut")),

    /** About the connection. */
    SERVER_SHUTDOWN("e", new Ignored("send time", "E")),
    EVENT_STREAM_TERMINATED("e", new Ignored("send time", "E")),
    LISTEN_KEY_EXPIRED("e", new Ignored("send time", "E"), new Ignored("there is one key at a time", "listenKey")),

    /** An answer about an order, over web socket ({@code result.}) or REST. */
    ORDER(
            "clientOrderId orderId status executedQty side origQty stopPrice",
            terms("symbol type timeInForce price origQuoteOrderQty icebergQty trailingDelta"
                    + " trailingTime strategyId strategyType selfTradePreventionMode pegPriceType pegOffsetType"
                    + " pegOffsetValue peggedPrice origType positionSide reduceOnly closePosition workingType"
                    + " priceProtect priceMatch goodTillDate activatePrice priceRate orderListId origClientOrderId"
                    + " expiryReason usedSor workingFloor pair"),
            sums("cummulativeQuoteQty cumQty cumQuote cumBase avgPrice fills fills.#.price fills.#.qty"
                    + " fills.#.commission fills.#.commissionAsset fills.#.tradeId preventedMatchId preventedQuantity"),
            new Ignored(
                    "self-trade prevention details: the order status is sufficient",
                    "preventedMatches.#.preventedMatchId preventedMatches.#.makerOrderId preventedMatches.#.makerSymbol"
                            + " preventedMatches.#.price preventedMatches.#.takerPreventedQuantity"
                            + " preventedMatches.#.makerPreventedQuantity tradeGroupId"),
            new Ignored(
                    "order times: the times of its trades are used",
                    "time updateTime transactTime workingTime isWorking")),
    TRADE(
            "id orderId price qty commission commissionAsset isBuyer isMaker buyer maker time positionSide",
            new Ignored(
                    "duplicates another field",
                    "symbol pair side quoteQty baseQty marginAsset isBestMatch orderListId"),
            new Ignored("the venue's PnL: the ledger computes it independently", "realizedPnl")),
    INCOME(
            "symbol tranId income time asset incomeType",
            new Ignored("the related trade: income from trades is not read here", "info tradeId")),
    SPOT_ACCOUNT(
            "balances balances.#.asset balances.#.free balances.#.locked updateTime",
            new Ignored(
                    "fees are booked as each trade tells them",
                    "makerCommission takerCommission buyerCommission sellerCommission commissionRates.maker"
                            + " commissionRates.taker commissionRates.buyer commissionRates.seller"),
            new Ignored(
                    "account permissions: the venue enforces them on each request",
                    "canTrade canWithdraw canDeposit brokered requireSelfTradePrevention preventSor accountType"
                            + " permissions permissions.# uid")),
    /** How the account is set, for who connects it. */
    USDM_ACCOUNT(
            "canTrade canWithdraw",
            new Ignored("balances and positions are queried separately", "assets.* positions.*"),
            new Ignored(
                    "margin: the engine computes it",
                    "feeTier feeBurn canDeposit updateTime multiAssetsMargin tradeGroupId totalInitialMargin"
                            + " totalMaintMargin totalWalletBalance totalUnrealizedProfit totalMarginBalance"
                            + " totalPositionInitialMargin totalOpenOrderInitialMargin totalCrossWalletBalance"
                            + " totalCrossUnPnl availableBalance maxWithdrawAmount")),
    COMMISSION(
            "standardCommission.maker standardCommission.taker makerCommissionRate takerCommissionRate",
            new Ignored("the request names the symbol", "symbol"),
            new Ignored(
                    "not present on every order",
                    "standardCommission.buyer standardCommission.seller specialCommission.* taxCommission.* discount.*"
                            + " rpiCommissionRate")),
    USDM_BALANCE(
            "asset balance availableBalance updateTime",
            new Ignored(
                    "margin: the engine computes it",
                    "accountAlias crossWalletBalance crossUnPnl maxWithdrawAmount marginAvailable")),
    POSITION(
            "symbol positionSide positionAmt updateTime",
            new Ignored(
                    "the venue's price, margin and PnL: the ledger computes them independently",
                    "entryPrice breakEvenPrice markPrice unRealizedProfit liquidationPrice isolatedMargin notional"
                            + " marginAsset isolatedWallet initialMargin maintMargin positionInitialMargin"
                            + " openOrderInitialMargin adl bidNotional askNotional marginType isAutoAddMargin leverage"
                            + " maxNotionalValue")),
    POSITION_MODE("dualSidePosition"),
    SYMBOL_CONFIG(
            "symbol marginType leverage",
            new Ignored("the venue enforces them itself", "isAutoAddMargin maxNotionalValue")),
    BRACKETS(
            "symbol brackets brackets.#.notionalFloor brackets.#.maintMarginRatio brackets.#.cum",
            new Ignored("a bracket ends where the next one starts", "brackets.#.bracket brackets.#.notionalCap"),
            new Ignored("the venue enforces it itself", "brackets.#.initialLeverage"),
            new Ignored("the brackets are taken as they are returned for the account", "notionalCoef")),
    COUNTDOWN("countdownTime", new Ignored("the request names the symbol", "symbol")),
    TIME("serverTime"),

    /** What counts of an exchangeInfo here: the feed reads the rest. */
    LIMITS("rateLimits.#.rateLimitType rateLimits.#.interval rateLimits.#.intervalNum rateLimits.#.limit"
            + " rateLimits.#.count"),

    /** A refusal over REST. */
    ERROR("code msg"),

    /** What an answer about the session itself has as its result. */
    SESSION(
            "listenKey",
            new Ignored(
                    "confirms the request: the status is sufficient",
                    "subscriptionId apiKey authorizedSince"
                            + " connectedSince returnRateLimits serverTime userDataStream")),

    /** Around each of spot's events. */
    ENVELOPE("event.*", new Ignored("there is one subscription at a time", "subscriptionId")),

    /** Of every answer over web socket. */
    ANSWER(
            "id status error.code error.msg error.data.retryAfter rateLimits rateLimits.#.rateLimitType"
                    + " rateLimits.#.interval rateLimits.#.intervalNum rateLimits.#.limit rateLimits.#.count"
                    + " result result.*",
            new Ignored("the venue's time is queried separately", "error.data.serverTime"));

    @SuppressWarnings("ImmutableEnumChecker") // nobody can change it
    private final FieldList list;

    BinanceFields(String used, Ignored... ignored) {
        list = new FieldList(used, ignored);
    }

    private static Ignored terms(String names) {
        return new Ignored(
                "order terms: constant for the cell's orders; of foreign orders only the trades are used", names);
    }

    private static Ignored sums(String names) {
        return new Ignored("totals of the individual trades", names);
    }

    private static Ignored balances(String names) {
        return new Ignored("balances and positions are asked for when they are to be compared", names);
    }

    FieldList list() {
        return list;
    }

    @Override
    public List<String> unknown(Collection<String> paths, String prefix) {
        return list.unknown(paths, prefix);
    }
}
