package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.PaperMark;
import io.lockstep.venue.exchange.account.UsdmSettings;
import io.lockstep.venue.exchange.book.Candle;
import io.lockstep.venue.exchange.book.MarketTape;
import io.lockstep.venue.exchange.book.PaperBook;
import io.lockstep.venue.exchange.book.PaperBook.Level;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.face.Row;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Instruments and their market, as OKX tells them. */
final class MarketRows {
    private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

    private final PaperVenue venue;

    MarketRows(PaperVenue venue) {
        this.venue = venue;
    }

    Row instrument(Instrument instrument) {
        final Listing listing = instrument.listing();
        final boolean isSpot = instrument.isSpot();
        final String most = instrument.size(listing.rules().maxQuantityLots());
        return new Row()
                .put("instType", instrument.instType())
                .put("instId", instrument.instId())
                .number("instIdCode", instrument.code())
                .put("uly", isSpot ? "" : instrument.underlying())
                .put("instFamily", isSpot ? "" : instrument.family())
                .put("baseCcy", isSpot ? listing.rules().baseAsset() : "")
                .put("quoteCcy", isSpot ? listing.rules().quoteAsset() : "")
                .put("settleCcy", isSpot ? "" : instrument.settleAsset())
                .put("ctVal", isSpot ? "" : instrument.contractValue())
                .put("ctMult", isSpot ? "" : "1")
                .put("ctValCcy", isSpot ? "" : listing.rules().baseAsset())
                .put("ctType", isSpot ? "" : "linear")
                .put("tickSz", instrument.price(listing.rules().priceStepTicks()))
                .put("lotSz", instrument.size(listing.rules().quantityStepLots()))
                .put("minSz", instrument.size(listing.rules().minQuantityLots()))
                .put("maxLmtSz", most)
                .put(
                        "maxMktSz",
                        isSpot ? most : instrument.size(listing.marketOrders().maxLots()))
                .put("lever", isSpot ? "" : Integer.toString(UsdmSettings.LEVERAGE_MAX))
                .put("state", instrument.isLive() ? "live" : "suspend")
                .put("expTime", instrument.expiryMs())
                .put("ruleType", "normal")
                .put("category", "1")
                .put("instCategory", "1")
                .put("groupId", PublicApi.FEE_GROUP)
                .put("listTime", "1500000000000")
                .flag("futureSettlement", false)
                .empty("alias auctionEndTime contTdSwTime maxIcebergSz maxLmtAmt maxMktAmt maxStopSz maxTriggerSz"
                        + " maxTwapSz openType optType preMktSwTime stk")
                .object(
                        "tradeQuoteCcyList",
                        Row.texts(isSpot ? List.of(listing.rules().quoteAsset()) : List.of()))
                .list("upcChg", List.of());
    }

    Row ticker(Instrument instrument) {
        final Listing listing = instrument.listing();
        final MarketTape tape = venue.tape(listing);
        final MarketTape.Print last = tape.last();
        final long nowMs = venue.time().epochMs();
        final Candle day = tape.window(nowMs, DAY_MS);
        final Level ask = venue.book(listing).best(OrderSide.SELL);
        final Level bid = venue.book(listing).best(OrderSide.BUY);
        final String open = instrument.price(day.openTicks());
        final String base = instrument.coins(day.lots());
        return new Row()
                .put("instType", instrument.instType())
                .put("instId", instrument.instId())
                .put("last", last == null ? "" : instrument.price(last.priceTicks()))
                .put("lastSz", last == null ? "" : instrument.size(last.lots()))
                .put("askPx", ask == null ? "" : instrument.price(ask.priceTicks()))
                .put("askSz", ask == null ? "" : instrument.size(ask.lots()))
                .put("bidPx", bid == null ? "" : instrument.price(bid.priceTicks()))
                .put("bidSz", bid == null ? "" : instrument.size(bid.lots()))
                .put("open24h", open)
                .put("high24h", instrument.price(day.highTicks()))
                .put("low24h", instrument.price(day.lowTicks()))
                .put("vol24h", instrument.size(day.lots()))
                .put("volCcy24h", instrument.isSpot() ? OrderRows.money(day.quoteUnits()) : base)
                .put("sodUtc0", open)
                .put("sodUtc8", open)
                .put("ts", nowMs);
    }

    /** Only to be asked for where there is a mark. */
    Row mark(Instrument instrument) {
        final PaperMark mark = Objects.requireNonNull(venue.funding().mark(instrument.listing()));
        return new Row()
                .put("instType", instrument.instType())
                .put("instId", instrument.instId())
                .put("markPx", instrument.price(mark.markTicks()))
                .put("ts", venue.time().epochMs());
    }

    /** What will be paid, and when; before the market says so, nothing at the end of the interval. */
    Row funding(Instrument instrument) {
        final PaperMark mark = venue.funding().mark(instrument.listing());
        final long intervalMs = TimeUnit.NANOSECONDS.toMillis(venue.funding().intervalNs(instrument.listing()));
        final long nowMs = venue.time().epochMs();
        final long nextMs = mark == null
                ? nowMs - nowMs % intervalMs + intervalMs
                : TimeUnit.NANOSECONDS.toMillis(mark.nextFundingNs());
        return new Row()
                .put("instType", instrument.instType())
                .put("instId", instrument.instId())
                .put("method", "current_period")
                .put("formulaType", "noRate")
                .put("fundingRate", mark == null ? "0" : OrderRows.plain(mark.rate()))
                .put("fundingTime", nextMs)
                .put("nextFundingTime", nextMs + intervalMs)
                .put("settState", "settled")
                .put("ts", venue.time().epochMs())
                .empty(
                        "nextFundingRate minFundingRate maxFundingRate settFundingRate interestRate impactValue premium");
    }

    /** A trade of the market's: its side is the taker's. */
    static Row trade(Instrument instrument, MarketTape.Print print) {
        return new Row()
                .put("instId", instrument.instId())
                .put("tradeId", print.tradeId())
                .put("px", instrument.price(print.priceTicks()))
                .put("sz", instrument.size(print.lots()))
                .put("side", print.isBuyerMaker() ? "sell" : "buy")
                .put("source", "0")
                .put("ts", print.timeMs());
    }

    static List<Level> asks(PaperBook book, int levels) {
        return book.levels(OrderSide.SELL, levels);
    }

    static List<Level> bids(PaperBook book, int levels) {
        return book.levels(OrderSide.BUY, levels);
    }

    static List<Level> best(@Nullable Level level) {
        return level == null ? List.of() : List.of(level);
    }

    /** How many orders make up a level nobody knows here: it is told as one. */
    static Row sides(Instrument instrument, List<Level> asks, List<Level> bids) {
        return new Row().list("asks", levels(instrument, asks)).list("bids", levels(instrument, bids));
    }

    private static List<Json.Body> levels(Instrument instrument, List<Level> levels) {
        return levels.stream()
                .map(level -> Row.texts(List.of(
                        instrument.price(level.priceTicks()),
                        instrument.size(level.lots()),
                        "0",
                        level.lots() == 0 ? "0" : "1")))
                .toList();
    }
}
