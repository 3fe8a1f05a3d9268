package io.lockstep.gatewayegress.venue.okx;

import io.lockstep.gatewayegress.venue.protocol.FieldList;
import io.lockstep.gatewayegress.venue.protocol.FieldList.Ignored;
import io.lockstep.gatewayegress.venue.protocol.KnownFields;
import java.util.Collection;
import java.util.List;

/**
 * Every field of the messages that a session takes: what is used, and what is left out and why. What stands in neither is
 * in no document that we know. Fields of a list's elements are written with a {@code #} for the element's place.
 */
enum OkxFields implements KnownFields {
    /** The channel orders: an order with its last fill. */
    ORDER_EVENT(
            "arg.channel data.#.instId data.#.clOrdId data.#.ordId data.#.state data.#.side data.#.posSide"
                    + " data.#.tradeId data.#.fillPx data.#.fillSz data.#.fillFee data.#.fillFeeCcy data.#.execType"
                    + " data.#.fillTime data.#.uTime data.#.category data.#.accFillSz",
            new Ignored("repeats the subscription", "arg.instType arg.instId arg.instFamily arg.uid"),
            terms("data.#."),
            sums("data.#.", "fillNotionalUsd fillPnl fillPxVol fillPxUsd fillMarkVol fillFwdPx fillMarkPx fillIdxPx"),
            new Ignored(
                    "only the venue amends our orders, and accFillSz shows the result",
                    "data.#.amendResult data.#.amendSource data.#.reqId"),
            new Ignored("the reason for a failed amendment: the gateway sends none", "data.#.code data.#.msg"),
            new Ignored("the market's last price", "data.#.lastPx")),

    /** An order as REST tells it, one or a list. */
    ORDER(
            "code msg data data.#.clOrdId data.#.ordId data.#.state data.#.accFillSz",
            terms("data.#."),
            new Ignored("asked for by it", "data.#.instId"),
            new Ignored("the fills show whether the venue placed the order", "data.#.category"),
            new Ignored(
                    "trades are read from the list of fills",
                    lines("data.#.", "side posSide tradeId fillPx fillSz fillTime")),
            sums("data.#.", ""),
            new Ignored("order times: the times of its trades are used", "data.#.uTime")),

    /** What a request over web socket came to. */
    TAKEN(
            "id code msg data data.#.clOrdId data.#.ordId data.#.sCode data.#.sMsg",
            new Ignored("the request id identifies the request", "op data.#.tag data.#.subCode"),
            new Ignored("times at the venue's gateway: its clock is queried separately", "inTime outTime data.#.ts")),

    FILL(
            "code msg data data.#.clOrdId data.#.ordId data.#.tradeId data.#.billId data.#.side data.#.fillPx"
                    + " data.#.fillSz data.#.fee data.#.feeCcy data.#.execType data.#.fillTime data.#.ts data.#.subType data.#.posSide",
            new Ignored("asked for by it", "data.#.instId data.#.instType"),
            new Ignored(
                    "the venue's PnL and valuation: the ledger computes them independently",
                    lines(
                            "data.#.",
                            "fillPnl fillPxVol fillPxUsd fillMarkVol fillFwdPx fillMarkPx fillIdxPx feeRate"
                                    + " tradeQuoteCcy")),
            new Ignored("the cell's orders carry only a client order id", "data.#.tag")),

    BILL(
            "code msg data data.#.instId data.#.ccy data.#.billId data.#.balChg data.#.ts data.#.type",
            new Ignored("each account is treated separately", "data.#.instType"),
            new Ignored(
                    "duplicates another field, or belongs to other bill types",
                    lines(
                            "data.#.",
                            "bal clOrdId execType fee fillFwdPx fillIdxPx fillMarkPx fillMarkVol fillPxUsd fillPxVol"
                                    + " fillTime from interest mgnMode notes ordId pnl posBal posBalChg px subType sz tag"
                                    + " to tradeId earnAmt earnApr"))),

    BALANCE(
            "code msg data data.#.details data.#.details.#.ccy data.#.details.#.cashBal data.#.details.#.availBal"
                    + " data.#.details.#.uTime",
            new Ignored(
                    "margin, loans and equity of the account: the engine computes them",
                    lines(
                            "data.#.",
                            "adjEq availEq borrowFroz delta deltaLever deltaNeutralStatus imr isoEq mgnRatio mmr"
                                    + " notionalUsd notionalUsdForBorrow notionalUsdForFutures notionalUsdForOption"
                                    + " notionalUsdForSwap ordFroz totalEq uTime upl")),
            new Ignored(
                    "margin, loans and equity of one asset: the engine computes them",
                    lines(
                            "data.#.details.#.",
                            "accAvgPx autoLendAmt autoLendMtAmt autoLendStatus availEq borrowFroz clSpotInUseAmt"
                                    + " coinUsdPrice colBorrAutoConversion colRes collateralEnabled collateralRestrict"
                                    + " crossLiab disEq eq eqUsd fixedBal frozenBal frpType imr interest isoEq isoLiab"
                                    + " isoUpl liab maxLoan maxSpotInUse maxSpotInUseAmt mgnRatio mmr notionalLever"
                                    + " openAvgPx ordFrozen rewardBal smtSyncEq spotBal spotCopyTradingEq spotInUseAmt"
                                    + " spotIsoBal spotUpl spotUplRatio stgyEq totalPnl totalPnlRatio twap upl uplLiab"))),

    POSITION(
            "code msg data data.#.instId data.#.posSide data.#.pos data.#.uTime",
            new Ignored("asked for by it", "data.#.instType"),
            new Ignored(
                    "the venue's price, margin and PnL: the ledger computes them independently",
                    lines(
                            "data.#.",
                            "adl availPos avgPx baseBal baseBorrowed baseInterest bePx bizRefId bizRefType cTime ccy"
                                    + " clSpotInUseAmt closeOrderAlgo deltaBS deltaPA fee fundingFee gammaBS gammaPA"
                                    + " hedgedPos idxPx imr interest last lever liab liabCcy liqPenalty liqPx margin"
                                    + " markPx maxSpotInUseAmt mgnMode mgnRatio mmr nonSettleAvgPx notionalUsd optVal"
                                    + " pendingCloseOrdLiabVal pnl posCcy posId quoteBal quoteBorrowed quoteInterest"
                                    + " realizedPnl settledPnl spotInUseAmt spotInUseCcy thetaBS thetaPA tradeId upl"
                                    + " uplLastPx uplRatio uplRatioLastPx usdPx vegaBS vegaPA"))),

    /** How the account is set. */
    ACCOUNT(
            "code msg data data.#.acctLv data.#.posMode",
            new Ignored(
                    "other account settings",
                    lines(
                            "data.#.",
                            "acctStpMode autoLoan ctIsoMode enableSpotBorrow feeType greeksType ip kycLv label level"
                                    + " levelTmp liquidationGear mainUid mgnIsoMode opAuth perm roleType settleCcy"
                                    + " settleCcyList settleCcyList.# spotBorrowAutoRepay spotOffsetType spotRoleType"
                                    + " spotTraderInsts spotTraderInsts.# stgyType traderInsts traderInsts.# type uid"))),

    TIME("code msg data data.#.ts"),

    /** Of logging on and subscribing. */
    CONNECTION(
            "event code msg arg.channel",
            new Ignored("connection id and connection count", "connId channel connCount id"),
            new Ignored("repeats the subscription", "arg.instType arg.instId arg.uid"));

    @SuppressWarnings("ImmutableEnumChecker") // nobody can change it
    private final FieldList list;

    OkxFields(String used, Ignored... ignored) {
        list = new FieldList(used, ignored);
    }

    private static String lines(String prefix, String names) {
        return prefix + names.strip().replace(" ", " " + prefix);
    }

    private static Ignored terms(String prefix) {
        return new Ignored(
                "order terms: constant for the cell's orders; of foreign orders only the trades are used",
                lines(
                        prefix,
                        "algoClOrdId algoId attachAlgoClOrdId attachAlgoOrds cTime cancelSource cancelSourceReason ccy"
                                + " instType isTpLimit lever linkedAlgoOrd.algoId ordType px pxType pxUsd pxVol"
                                + " quickMgnType reduceOnly slOrdPx slTriggerPx slTriggerPxType source stpId stpMode sz"
                                + " tag tdMode tgtCcy tpOrdPx tpTriggerPx tpTriggerPxType tradeQuoteCcy"));
    }

    private static Ignored sums(String prefix, String more) {
        return new Ignored(
                "totals of the individual trades, and the venue's valuation",
                lines(prefix, "avgPx fee feeCcy rebate rebateCcy pnl notionalUsd " + more));
    }

    FieldList list() {
        return list;
    }

    @Override
    public List<String> unknown(Collection<String> paths, String prefix) {
        return list.unknown(paths, prefix);
    }
}
