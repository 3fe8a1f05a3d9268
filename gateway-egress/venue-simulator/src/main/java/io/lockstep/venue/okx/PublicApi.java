package io.lockstep.venue.okx;

import io.lockstep.venue.exchange.PaperVenue;
import io.lockstep.venue.exchange.book.Candle;
import io.lockstep.venue.exchange.book.MarketTape;
import io.lockstep.venue.exchange.book.PaperBook;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.face.Args;
import io.lockstep.venue.face.Row;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** What everybody may ask over REST: instruments, and their market. */
final class PublicApi {
    /** All instruments cost the same. */
    static final String FEE_GROUP = "1";

    private static final int LEVELS = 400;
    private static final int TRADES = 500;
    private static final int CANDLES = 300;
    private static final Map<String, Long> BARS = Map.of(
            "", 1L, "1m", 1L, "3m", 3L, "5m", 5L, "15m", 15L, "30m", 30L, "1H", 60L, "4H", 240L, "1Dutc", 1_440L);

    private final PaperVenue venue;
    private final Instruments instruments;
    private final MarketRows rows;

    PublicApi(PaperVenue venue, Instruments instruments, MarketRows rows) {
        this.venue = venue;
        this.instruments = instruments;
        this.rows = rows;
    }

    /** @return null where there is no such request */
    @Nullable
    List<? extends Json.Body> ask(String request, Args args) throws Refusal {
        return switch (request) {
            case "GET public/time" -> List.of(new Row().put("ts", venue.time().epochMs()));
            case "GET public/instruments" -> instruments(args);
            case "GET public/funding-rate" -> fundings(args);
            case "GET public/funding-rate-history" -> paidFundings(instruments.require(args), limit(args, TRADES));
            case "GET public/position-tiers" -> PositionTiers.rows(venue, instruments, args);
            case "GET public/mark-price" -> marks(args);
            case "GET market/ticker" -> List.of(rows.ticker(instruments.require(args)));
            case "GET market/tickers" ->
                instruments.wanted(args).stream().map(rows::ticker).toList();
            case "GET market/books", "GET market/books-full" ->
                List.of(book(instruments.require(args), Math.clamp(args.number("sz", 1), 1, LEVELS)));
            case "GET market/trades", "GET market/history-trades" -> trades(instruments.require(args), args);
            case "GET market/candles", "GET market/history-candles" -> candles(instruments.require(args), args);
            case "GET system/status" -> List.of();
            default -> null;
        };
    }

    private static int limit(Args args, int most) throws Refusal {
        return Math.clamp(args.number("limit", 100), 1, most);
    }

    List<Row> instruments(Args args) throws Refusal {
        args.require("instType");
        return instruments.wanted(args).stream().map(rows::instrument).toList();
    }

    private List<Row> fundings(Args args) throws Refusal {
        args.require("instId");
        return instruments.wanted(args).stream()
                .filter(instrument -> !instrument.isSpot())
                .map(rows::funding)
                .toList();
    }

    private List<Row> marks(Args args) throws Refusal {
        args.require("instType");
        return instruments.wanted(args).stream()
                .filter(instrument -> venue.funding().mark(instrument.listing()) != null)
                .map(rows::mark)
                .toList();
    }

    private List<Row> paidFundings(Instrument instrument, int limit) {
        return venue.funding().history().reversed().stream()
                .filter(paid -> paid.listing() == instrument.listing())
                .limit(limit)
                .map(paid -> new Row()
                        .put("instType", instrument.instType())
                        .put("instId", instrument.instId())
                        .put("fundingRate", OrderRows.plain(paid.rate()))
                        .put("realizedRate", OrderRows.plain(paid.rate()))
                        .put("fundingTime", TimeUnit.NANOSECONDS.toMillis(paid.timeNs()))
                        .put("method", "current_period")
                        .put("formulaType", "noRate"))
                .toList();
    }

    private Row book(Instrument instrument, int levels) {
        final PaperBook book = venue.book(instrument.listing());
        return MarketRows.sides(instrument, MarketRows.asks(book, levels), MarketRows.bids(book, levels))
                .put("ts", venue.time().epochMs());
    }

    private List<Row> trades(Instrument instrument, Args args) throws Refusal {
        return venue.tape(instrument.listing()).prints(limit(args, TRADES)).reversed().stream()
                .map(print -> MarketRows.trade(instrument, print))
                .toList();
    }

    private List<Json.Body> candles(Instrument instrument, Args args) throws Refusal {
        final Long minutes = BARS.get(args.text("bar"));
        if (minutes == null) {
            throw new Refusal(OkxErrors.wrong("bar"));
        }
        final long endMs = args.number("after", Long.MAX_VALUE) - 1;
        final long startMs = args.number("before", -1) + 1;
        final MarketTape tape = venue.tape(instrument.listing());
        return tape
                .candles(TimeUnit.MINUTES.toMillis(minutes), startMs, endMs, limit(args, CANDLES))
                .reversed()
                .stream()
                .map(candle -> candle(instrument, candle))
                .toList();
    }

    private Json.Body candle(Instrument instrument, Candle candle) {
        final boolean isOver = candle.closeMs() < venue.time().epochMs();
        final List<String> values = List.of(
                Long.toString(candle.openMs()),
                instrument.price(candle.openTicks()),
                instrument.price(candle.highTicks()),
                instrument.price(candle.lowTicks()),
                instrument.price(candle.closeTicks()),
                instrument.size(candle.lots()),
                instrument.coins(candle.lots()),
                OrderRows.money(candle.quoteUnits()),
                isOver ? "1" : "0");
        return Row.texts(values);
    }
}
