package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperMark;
import io.lockstep.venue.exchange.account.Position;
import io.lockstep.venue.exchange.book.MarketTape;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.margin.IsolatedMargin;
import io.lockstep.venue.exchange.margin.Margin;
import io.lockstep.venue.face.Args;
import io.lockstep.venue.face.Row;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What an account has, as OKX tells it. What is worth how much in dollars is left out: there are no rates here. */
final class AccountRows {
    private final PaperVenue venue;
    private final Instruments instruments;
    private final AccountModes modes;

    AccountRows(PaperVenue venue, Instruments instruments, AccountModes modes) {
        this.venue = venue;
        this.instruments = instruments;
        this.modes = modes;
    }

    /**
     * The wallet, with a detail for each asset.
     *
     * @param assets separated by commas; empty for all
     */
    Row balance(PaperAccount account, String assets) {
        final List<Row> details = new ArrayList<>();
        for (final Map.Entry<String, BigInteger> each : account.balances(Market.SPOT)) {
            if (assets.isEmpty() || List.of(assets.split(",")).contains(each.getKey())) {
                details.add(balance(account, each.getKey(), each.getValue()));
            }
        }
        return new Row()
                .put("uTime", venue.time().epochMs())
                .empty("adjEq availEq borrowFroz delta deltaLever deltaNeutralStatus imr isoEq mgnRatio mmr notionalUsd"
                        + " notionalUsdForBorrow notionalUsdForFutures notionalUsdForOption notionalUsdForSwap ordFroz totalEq"
                        + " upl")
                .list("details", details);
    }

    private Row balance(PaperAccount account, String asset, BigInteger units) {
        final Margin margin = venue.margins().margin(account, asset);
        final List<IsolatedMargin> isolated = IsolatedMargin.all(account, asset);
        final long isolatedUnits =
                isolated.stream().mapToLong(IsolatedMargin::units).sum();
        final long isolatedEquityUnits = isolated.stream()
                .mapToLong(each ->
                        each.equityUnits(venue.funding().mark(each.position().listing())))
                .sum();
        final long frozenUnits = account.lockedUnits(asset) + margin.positionUnits() + margin.orderUnits();
        final BigInteger equityUnits = units.add(BigInteger.valueOf(margin.unrealisedUnits()));
        final String available = exact(
                account,
                asset,
                equityUnits.subtract(BigInteger.valueOf(frozenUnits)).max(BigInteger.ZERO));
        return new Row()
                .put("ccy", asset)
                .put("cashBal", exact(account, asset, units.subtract(BigInteger.valueOf(isolatedUnits))))
                .put("availBal", available)
                .put("availEq", available)
                .put("eq", exact(account, asset, equityUnits))
                .put("frozenBal", OrderRows.money(frozenUnits))
                .put("ordFrozen", OrderRows.money(account.lockedUnits(asset) + margin.orderUnits()))
                .put("upl", OrderRows.money(margin.unrealisedUnits()))
                .put("imr", OrderRows.money(margin.positionUnits() + margin.orderUnits()))
                .put("mmr", OrderRows.money(margin.maintenanceUnits()))
                .put("uTime", updatedMs(account))
                .flag("collateralEnabled", false)
                .put("fixedBal", "0")
                .put("isoEq", OrderRows.money(isolatedEquityUnits))
                .put("isoUpl", OrderRows.money(isolatedEquityUnits - isolatedUnits))
                .put("stgyEq", "0")
                .put("twap", "0")
                .empty(
                        "accAvgPx borrowFroz clSpotInUseAmt crossLiab disEq eqUsd interest isoLiab liab maxLoan maxSpotInUse"
                                + " mgnRatio notionalLever openAvgPx rewardBal smtSyncEq spotBal spotCopyTradingEq spotInUseAmt"
                                + " spotIsoBal spotUpl spotUplRatio totalPnl totalPnlRatio uplLiab");
    }

    private static long updatedMs(PaperAccount account) {
        return Math.max(account.updatedMs(Market.SPOT), account.updatedMs(Market.USDM));
    }

    /** Positions that there are. */
    List<Row> positions(PaperAccount account, Args wanted) {
        final List<Row> rows = new ArrayList<>();
        for (final Holding holding : account.holdings(Market.USDM)) {
            final Instrument instrument = instruments.of(holding.listing());
            if (instrument != null && Instruments.isWanted(instrument, wanted)) {
                holding.positions().stream()
                        .filter(position -> position.lots() != 0)
                        .forEach(position -> rows.add(position(account, instrument, holding, position)));
            }
        }
        return rows;
    }

    /** Balances and positions of one moment. */
    Row risk(PaperAccount account, Args wanted) {
        final List<Row> balances = account.balances(Market.SPOT).stream()
                .map(each -> new Row()
                        .put("ccy", each.getKey())
                        .put("eq", OrderRows.money(each.getValue()))
                        .put("disEq", ""))
                .toList();
        return new Row()
                .put("ts", venue.time().epochMs())
                .put("adjEq", "")
                .list("balData", balances)
                .list("posData", positions(account, wanted));
    }

    /** A position. In one-way mode a short one is below zero, otherwise its side says so. */
    Row position(PaperAccount account, Instrument instrument, Holding holding, Position position) {
        final PaperMark mark = venue.funding().mark(instrument.listing());
        final MarketTape.Print last = venue.tape(instrument.listing()).last();
        final long liquidationTicks = venue.margins().liquidationTicks(account, position);
        final String side = OrderRows.position(instrument, position.side());
        return new Row()
                .put("instType", instrument.instType())
                .put("instId", instrument.instId())
                .put("mgnMode", modes.marginMode(account.name(), instrument.listing()))
                .put("posId", instrument.code() + "0" + position.side().ordinal())
                .put("posSide", side)
                .put("pos", instrument.size(side.equals("net") ? position.lots() : Math.abs(position.lots())))
                .put("availPos", side.equals("net") ? "" : instrument.size(Math.abs(position.lots())))
                .put("avgPx", OrderRows.plain(position.entryPrice()))
                .put("markPx", mark == null ? "" : instrument.price(mark.markTicks()))
                .put("last", last == null ? "" : instrument.price(last.priceTicks()))
                .put("liqPx", liquidationTicks == 0 ? "" : instrument.price(liquidationTicks))
                .put("upl", mark == null ? "" : OrderRows.money(position.unrealisedUnits(mark.markTicks())))
                .put("realizedPnl", OrderRows.money(position.realisedUnits()))
                .put("pnl", OrderRows.money(position.realisedUnits()))
                .put("lever", modes.leverage(account.name(), instrument.listing()))
                .put("ccy", instrument.settleAsset())
                .put(
                        "tradeId",
                        holding.trades().isEmpty()
                                ? ""
                                : Long.toString(holding.trades().getLast().tradeId()))
                .put("cTime", holding.updatedNs() / 1_000_000)
                .put("uTime", holding.updatedNs() / 1_000_000)
                .put("notionalUsd", mark == null ? "" : dollars(instrument, mark.markTicks(), position))
                .put("adl", "0")
                .list("closeOrderAlgo", List.of())
                .empty(
                        "baseBal baseBorrowed baseInterest bePx bizRefId bizRefType clSpotInUseAmt deltaBS deltaPA fee fundingFee"
                                + " gammaBS gammaPA idxPx imr interest liab liabCcy liqPenalty margin maxSpotInUseAmt mgnRatio mmr"
                                + " optVal pendingCloseOrdLiabVal posCcy quoteBal quoteBorrowed quoteInterest spotInUseAmt"
                                + " spotInUseCcy thetaBS thetaPA uplLastPx uplRatio uplRatioLastPx usdPx vegaBS vegaPA");
    }

    /** What a position is worth where it is settled in a dollar of some kind. */
    private static String dollars(Instrument instrument, long ticks, Position position) {
        return instrument.settleAsset().startsWith("USD")
                ? OrderRows.money(instrument.listing().notionalUnits(ticks, Math.abs(position.lots())))
                : "";
    }

    /** The same in short, for the channel of balances and positions. */
    Row balanceAndPosition(PaperAccount account, String event, List<Row> positions) {
        final List<Row> balances = account.balances(Market.SPOT).stream()
                .map(each -> new Row()
                        .put("ccy", each.getKey())
                        .put("cashBal", OrderRows.money(each.getValue()))
                        .put("uTime", updatedMs(account)))
                .toList();
        return new Row()
                .put("pTime", venue.time().epochMs())
                .put("eventType", event)
                .list("balData", balances)
                .list("posData", positions)
                .list("trades", List.of());
    }

    Row config(PaperAccount account) {
        return new Row()
                .put("uid", AccountModes.user(account.name()))
                .put("mainUid", AccountModes.user(account.name()))
                .put("acctLv", modes.level(account.name()))
                .put("posMode", modes.positionMode(account.name()))
                .put("acctStpMode", "cancel_maker")
                .put("feeType", "1") // fees are always of the quote asset
                .put("perm", modes.permissions())
                .put("level", "Lv1")
                .put("type", "0")
                .put("roleType", "0")
                .put("spotRoleType", "0")
                .put("stgyType", "0")
                .put("opAuth", "0")
                .put("kycLv", "0")
                .put("greeksType", "PA")
                .put("ctIsoMode", "automatic")
                .put("mgnIsoMode", "automatic")
                .put("liquidationGear", "-1")
                .flag("autoLoan", false)
                .flag("enableSpotBorrow", false)
                .flag("spotBorrowAutoRepay", false)
                .put("ip", modes.boundAddresses())
                .empty("label levelTmp spotOffsetType settleCcy")
                .list("settleCcyList", List.of())
                .list("spotTraderInsts", List.of())
                .list("traderInsts", List.of());
    }

    private static String exact(PaperAccount account, String asset, BigInteger units) {
        return account.withFraction(asset, units).stripTrailingZeros().toPlainString();
    }
}
