package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.account.Holding;
import io.lockstep.venue.exchange.account.PaperAccount;
import io.lockstep.venue.exchange.account.PaperIncome;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.ledger.Fact;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.exchange.order.PaperTrade;
import io.lockstep.venue.exchange.order.PositionSide;
import io.lockstep.venue.face.Args;
import io.lockstep.venue.face.Row;
import java.util.ArrayList;
import java.util.List;

/**
 * What changed an account's balances: trades, of spot one bill for each asset, and funding. All are numbered together, by their
 * time.
 */
final class Bills {
    private static final String TRANSFER = "1";
    private static final String TRADE = "2";
    private static final String FUNDING = "8";
    private static final long PER_MS = 100_000;
    private static final int KINDS = 4;
    private static final int OF_MONEY = 0;
    private static final int OF_ASSET = 1;
    private static final int OF_FUNDING = 2;
    private static final int OF_TRANSFER = 3;

    private final Instruments instruments;

    Bills(Instruments instruments) {
        this.instruments = instruments;
    }

    private static long number(long timeNs, long id, int kind) {
        return (VenueTime.toMs(timeNs) * PER_MS + id % PER_MS) * KINDS + kind;
    }

    /** Of the bill for what a trade paid or won. */
    static long number(PaperTrade trade) {
        return number(trade.timeNs(), trade.tradeId(), OF_MONEY);
    }

    /** OKX's number for what a trade did. */
    static int kind(PaperTrade trade, boolean isForced) {
        final boolean isBuy = trade.side() == OrderSide.BUY;
        if (trade.positionSide() == PositionSide.BOTH) {
            return (isForced ? 106 : 1) + (isBuy ? 0 : 1);
        }
        final boolean isLong = trade.positionSide() == PositionSide.LONG;
        if (isForced) {
            return isLong ? 104 : 105;
        }
        return isBuy == isLong ? (isLong ? 3 : 4) : (isLong ? 5 : 6);
    }

    /** The same for auto-deleveraging. */
    static int deleveragingKind(PaperTrade trade) {
        return switch (trade.positionSide()) {
            case LONG -> 125;
            case SHORT -> 126;
            case BOTH -> trade.side() == OrderSide.BUY ? 127 : 128;
        };
    }

    /** Those that a request wants, the latest first. */
    List<Row> rows(PaperAccount account, Args args) throws Refusal {
        final Page page = Page.of(args);
        final List<Page.Line> lines = new ArrayList<>();
        final String type = args.text("type");
        for (final Market market : Market.values()) {
            for (final Holding holding : account.holdings(market)) {
                final Instrument instrument = instruments.of(holding.listing());
                final boolean isWanted = type.isEmpty() || type.equals(TRADE);
                if (instrument != null && isWanted && Instruments.isWanted(instrument, args)) {
                    page.addTo(lines, holding.trades(), trade -> ofTrade(instrument, trade, args.text("ccy")));
                }
            }
        }
        if (type.isEmpty() || type.equals(FUNDING)) {
            page.addTo(lines, account.incomes(), income -> ofFunding(income, args));
        }
        if (type.isEmpty() || type.equals(TRANSFER)) {
            page.addTo(lines, account.transfers(), transfer -> ofTransfer(transfer, args));
        }
        return page.cut(lines);
    }

    /** Of spot a trade changes two balances. */
    private static List<Page.Line> ofTrade(Instrument instrument, PaperTrade trade, String wantedAsset) {
        final boolean isSpot = instrument.isSpot();
        final int sign = trade.side().sign();
        final long paidUnits = isSpot ? -sign * trade.quoteUnits() : trade.realisedUnits();
        final List<Page.Line> lines = new ArrayList<>();
        final String paidAsset = isSpot ? instrument.listing().rules().quoteAsset() : trade.feeAsset();
        final long feeUnits = paidAsset.equals(trade.feeAsset()) ? trade.feeUnits() : 0;
        if (wantedAsset.isEmpty() || wantedAsset.equals(paidAsset)) {
            final long number = number(trade);
            lines.add(new Page.Line(
                    number,
                    trade.timeNs(),
                    () -> row(number, trade.timeNs(), paidUnits - feeUnits, paidAsset)
                            .and(trade(instrument, trade))
                            .put("fee", OrderRows.money(-feeUnits))
                            .put("pnl", OrderRows.money(trade.realisedUnits()))));
        }
        final String baseAsset = instrument.listing().rules().baseAsset();
        if (isSpot && (wantedAsset.isEmpty() || wantedAsset.equals(baseAsset))) {
            final long number = number(trade.timeNs(), trade.tradeId(), OF_ASSET);
            final long baseUnits =
                    sign * instrument.listing().baseUnits(trade.quantityLots()) - (trade.feeUnits() - feeUnits);
            lines.add(new Page.Line(
                    number,
                    trade.timeNs(),
                    () -> row(number, trade.timeNs(), baseUnits, baseAsset).and(trade(instrument, trade))));
        }
        return lines;
    }

    private static Row trade(Instrument instrument, PaperTrade trade) {
        return new Row()
                .put("instType", instrument.instType())
                .put("instId", instrument.instId())
                .put("type", TRADE)
                .put("subType", kind(trade, false))
                .put("ordId", trade.orderId())
                .put("tradeId", trade.tradeId())
                .put("px", instrument.price(trade.priceTicks()))
                .put("sz", instrument.size(trade.quantityLots()))
                .put("execType", trade.isMaker() ? "M" : "T")
                .put("mgnMode", instrument.isSpot() ? "cash" : "cross")
                .put("fillTime", VenueTime.toMs(trade.timeNs()));
    }

    private List<Page.Line> ofFunding(PaperIncome income, Args args) {
        final Instrument instrument = income.listing() == null ? null : instruments.of(income.listing());
        final String asset = args.text("ccy");
        if (income.kind() != PaperIncome.Kind.FUNDING_FEE
                || instrument == null
                || !Instruments.isWanted(instrument, args)
                || (!asset.isEmpty() && !asset.equals(income.asset()))) {
            return List.of();
        }
        final long number = number(income.timeNs(), income.transactionId(), OF_FUNDING);
        return List.of(new Page.Line(
                number,
                income.timeNs(),
                () -> row(number, income.timeNs(), income.units(), income.asset())
                        .put("instType", instrument.instType())
                        .put("instId", instrument.instId())
                        .put("type", FUNDING)
                        .put("subType", income.units() < 0 ? 173 : 174)
                        .put("mgnMode", "cross")
                        .put("pnl", OrderRows.money(income.units()))));
    }

    private static List<Page.Line> ofTransfer(Fact.Transferred transfer, Args args) {
        final String asset = args.text("ccy");
        if (!args.text("instType").isEmpty() || (!asset.isEmpty() && !asset.equals(transfer.asset()))) {
            return List.of();
        }
        final long number = number(transfer.timeNs(), transfer.transactionId(), OF_TRANSFER);
        final long units = transfer.units().longValueExact();
        return List.of(new Page.Line(
                number,
                transfer.timeNs(),
                () -> row(number, transfer.timeNs(), units, transfer.asset())
                        .put("type", TRANSFER)
                        .put("subType", units > 0 ? 11 : 12)
                        .empty("instType instId mgnMode")));
    }

    private static Row row(long number, long timeNs, long units, String asset) {
        return new Row()
                .put("billId", number)
                .put("ccy", asset)
                .put("balChg", OrderRows.money(units))
                .put("ts", VenueTime.toMs(timeNs))
                .put("fee", "0")
                .put("pnl", "0")
                .empty(
                        "bal clOrdId ordId tradeId px sz execType fillTime fillFwdPx fillIdxPx fillMarkPx fillMarkVol fillPxUsd"
                                + " fillPxVol from interest notes posBal posBalChg to earnAmt earnApr tag");
    }
}
