package io.lockstep.venue.bybit;

import static io.lockstep.venue.bybit.OrderRows.money;
import static io.lockstep.venue.bybit.OrderRows.price;
import static io.lockstep.venue.bybit.OrderRows.size;

import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.account.PaperMark;
import io.lockstep.venue.exchange.account.UsdmSettings;
import io.lockstep.venue.exchange.book.Candle;
import io.lockstep.venue.exchange.book.MarketTape;
import io.lockstep.venue.exchange.book.PaperBook;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueTime;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.margin.MarginBracket;
import io.lockstep.venue.exchange.order.OrderSide;
import io.lockstep.venue.face.Args;
import io.lockstep.venue.face.Row;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The public GET requests. */
record MarketApi(PaperVenue venue) {
    private static final int PPM_AS_PERCENT_EXPONENT = -4;

    Row get(String endpoint, Call call) throws Refusal {
        final int limit = Math.clamp(call.args().number("limit", 200), 1, 1_000);
        return switch (endpoint) {
            case "market/time" ->
                new Row()
                        .put("timeSecond", venue.time().epochMs() / 1_000)
                        .put("timeNano", venue.time().epochNs());
            case "market/instruments-info" ->
                call.list(call.listings().stream()
                        .map(this::instrument)
                        .filter(row -> call.matches("status", row.text("status")))
                        .toList());
            case "market/tickers" ->
                call.list(call.listings().stream().map(this::ticker).toList());
            case "market/orderbook" -> {
                final PaperBook book = venue.book(call.listing());
                yield book(call.listing(), book.levels(OrderSide.BUY, limit), book.levels(OrderSide.SELL, limit))
                        .number("u", book.depthSequence())
                        .number("ts", venue.time().epochMs());
            }
            case "market/recent-trade" -> call.list(trades(call.listing(), limit));
            case "market/kline" ->
                call.list(candles(call.listing(), call.args(), limit))
                        .put("symbol", call.listing().symbol());
            case "market/funding/history" -> call.list(funding(call.listing(), call.args(), limit));
            case "market/risk-limit" ->
                call.list(call.listings().stream()
                        .flatMap(listing -> MarginBracket.ALL.stream().map(each -> tier(listing, each)))
                        .toList());
            default -> throw new Refusal(BybitErrors.NO_ROUTE);
        };
    }

    private Row instrument(Listing listing) {
        final FeedInstrument rules = listing.rules();
        final boolean isSpot = listing.market() == Market.SPOT;
        final Row lots = new Row()
                .put(isSpot ? "basePrecision" : "qtyStep", size(listing, rules.quantityStepLots()))
                .put("minOrderQty", size(listing, rules.minQuantityLots()))
                .put("maxOrderQty", size(listing, rules.maxQuantityLots()))
                .put(
                        isSpot ? "maxMarketOrderQty" : "maxMktOrderQty",
                        size(listing, listing.marketOrders().maxLots()))
                .put(isSpot ? "minOrderAmt" : "minNotionalValue", money(rules.minNotionalUnits()));
        final Row prices = new Row().put("tickSize", price(listing, rules.priceStepTicks()));
        final Row row = new Row()
                .put("symbol", listing.symbol())
                .put("baseCoin", rules.baseAsset())
                .put("quoteCoin", rules.quoteAsset())
                .put("status", listing.isTrading() ? "Trading" : "Closed")
                .object("lotSizeFilter", lots)
                .object("priceFilter", prices);
        if (isSpot) {
            lots.put("quotePrecision", money(1));
            return row.put("marginTrading", "none");
        }
        prices.put("minPrice", price(listing, listing.minPriceTicks()))
                .put("maxPrice", price(listing, listing.maxPriceTicks()));
        return row.put("contractType", "LinearPerpetual")
                .put("settleCoin", rules.terms().settleAsset())
                .put("deliveryTime", VenueTime.toMs(listing.rules().terms().expiryNs()))
                .number(
                        "fundingInterval",
                        Math.max(
                                1,
                                TimeUnit.NANOSECONDS.toMinutes(venue.funding().intervalNs(listing))))
                .object(
                        "leverageFilter",
                        new Row()
                                .put("minLeverage", 1)
                                .put("maxLeverage", UsdmSettings.LEVERAGE_MAX)
                                .put("leverageStep", 1));
    }

    Row ticker(Listing listing) {
        final MarketTape.Print last = venue.tape(listing).last();
        final Candle day = venue.tape(listing).window(venue.time().epochMs(), TimeUnit.DAYS.toMillis(1));
        final Row row = new Row()
                .put("symbol", listing.symbol())
                .put("lastPrice", last == null ? "" : price(listing, last.priceTicks()))
                .put("prevPrice24h", price(listing, day.openTicks()))
                .put("highPrice24h", price(listing, day.highTicks()))
                .put("lowPrice24h", price(listing, day.lowTicks()))
                .put("volume24h", size(listing, day.lots()))
                .put("turnover24h", money(day.quoteUnits()));
        for (final OrderSide side : OrderSide.values()) {
            final PaperBook.Level best = venue.book(listing).best(side);
            final String name = side == OrderSide.BUY ? "bid1" : "ask1";
            row.put(name + "Price", best == null ? "" : price(listing, best.priceTicks()))
                    .put(name + "Size", best == null ? "" : size(listing, best.lots()));
        }
        final PaperMark mark = venue.funding().mark(listing);
        return mark == null
                ? row
                : row.put("markPrice", price(listing, mark.markTicks()))
                        .put("indexPrice", price(listing, mark.indexTicks()))
                        .put("fundingRate", mark.rate())
                        .put("nextFundingTime", VenueTime.toMs(mark.nextFundingNs()));
    }

    static Row book(Listing listing, List<PaperBook.Level> bids, List<PaperBook.Level> asks) {
        final Function<PaperBook.Level, Json.Body> level =
                each -> Row.texts(List.of(price(listing, each.priceTicks()), size(listing, each.lots())));
        return new Row()
                .put("s", listing.symbol())
                .list("b", bids.stream().map(level).toList())
                .list("a", asks.stream().map(level).toList());
    }

    private List<Row> trades(Listing listing, int limit) {
        return venue.tape(listing).prints(limit).reversed().stream()
                .map(print -> new Row()
                        .put("execId", OrderRows.uuid(print.tradeId()).toString())
                        .put("symbol", listing.symbol())
                        .put("price", price(listing, print.priceTicks()))
                        .put("size", size(listing, print.lots()))
                        .put("side", print.isBuyerMaker() ? "Sell" : "Buy")
                        .put("time", print.timeMs())
                        .flag("isBlockTrade", false))
                .toList();
    }

    private List<Json.Body> candles(Listing listing, Args args, int limit) throws Refusal {
        final String interval = args.require("interval");
        if (!interval.matches("1|3|5|15|30|60|120|240|360|720|D")) {
            throw BybitErrors.invalid("interval");
        }
        final long lengthMs =
                interval.equals("D") ? TimeUnit.DAYS.toMillis(1) : TimeUnit.MINUTES.toMillis(Long.parseLong(interval));
        return venue
                .tape(listing)
                .candles(lengthMs, args.number("start", 0), args.number("end", Long.MAX_VALUE), Integer.MAX_VALUE)
                .reversed()
                .stream()
                .limit(limit)
                .map(each -> Row.texts(List.of(
                        Long.toString(each.openMs()),
                        price(listing, each.openTicks()),
                        price(listing, each.highTicks()),
                        price(listing, each.lowTicks()),
                        price(listing, each.closeTicks()),
                        size(listing, each.lots()),
                        money(each.quoteUnits()))))
                .toList();
    }

    private List<Row> funding(Listing listing, Args args, int limit) throws Refusal {
        final long startMs = args.number("startTime", 0);
        final long endMs = args.number("endTime", Long.MAX_VALUE);
        return venue.funding().history().reversed().stream()
                .filter(paid -> paid.listing() == listing
                        && VenueTime.toMs(paid.timeNs()) >= startMs
                        && VenueTime.toMs(paid.timeNs()) <= endMs)
                .limit(limit)
                .map(paid -> new Row()
                        .put("symbol", listing.symbol())
                        .put("fundingRate", paid.rate())
                        .put("fundingRateTimestamp", VenueTime.toMs(paid.timeNs())))
                .toList();
    }

    private static Row tier(Listing listing, MarginBracket bracket) {
        return new Row()
                .number("id", bracket.number())
                .put("symbol", listing.symbol())
                .put("riskLimitValue", bracket.capUsdt())
                .put("maintenanceMargin", Decimals.shortest(bracket.ratePpm(), PPM_AS_PERCENT_EXPONENT, 0))
                .put("initialMargin", Decimals.shortest(1_000_000 / bracket.leverageMax(), PPM_AS_PERCENT_EXPONENT, 0))
                .put("maxLeverage", bracket.leverageMax())
                .put("mmDeduction", bracket.deductedUsdt());
    }
}
