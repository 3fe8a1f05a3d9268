package io.lockstep.edge.view;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.codecs.Decimals;
import io.lockstep.codecs.venue.VenueRegistry;
import io.lockstep.edge.view.Bars.Bar;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.market.Book;
import io.lockstep.statemachine.engine.market.DepthSide;
import io.lockstep.statemachine.engine.market.Instrument;
import io.lockstep.statemachine.wire.Names;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Instruments and their markets, as JSON. */
public final class Quotes {
    private static final int LEVELS = 15;
    private static final int PPM_EXPONENT = -6;
    private static final int PPB_EXPONENT = -9;

    private Quotes() {}

    /** {@code BTCUSDT.spot}: as shards are called, without the account. */
    public static String name(Instrument instrument) {
        return VenueRegistry.instrumentName(instrument.venue(), instrument.symbol());
    }

    /** The books of the instruments that are traded, by their numbers. */
    private static List<Book> traded(EngineState state) {
        final Map<Integer, Book> books = new TreeMap<>();
        for (final Shard shard : Section.all(state.shards())) {
            books.put(shard.instrument().instrumentId(), shard.book());
        }
        return new ArrayList<>(books.values());
    }

    /** What can be traded, and by which rules. */
    public static void instruments(JsonGenerator json, EngineState state, Names names) throws IOException {
        json.writeStartArray();
        for (int id = 0; id < state.books().end(); id++) {
            final Book book = state.books().find(id);
            if (book != null) {
                instrument(json, book.instrument());
            }
        }
        json.writeEndArray();
    }

    private static void instrument(JsonGenerator json, Instrument i) throws IOException {
        json.writeStartObject();
        json.writeNumberField("id", i.instrumentId());
        json.writeStringField("name", name(i));
        json.writeStringField("venue", i.venue().name());
        json.writeStringField("kind", i.kind().name());
        json.writeStringField("symbol", i.symbol());
        json.writeStringField("baseAsset", i.baseAsset());
        json.writeStringField("quoteAsset", i.quoteAsset());
        json.writeStringField("settleAsset", i.settleAsset());
        json.writeStringField("status", i.status().name());
        json.writeStringField("priceStep", Amounts.price(i, i.priceStepTicks()));
        json.writeStringField("quantityStep", Amounts.quantity(i, i.quantityStepLots()));
        json.writeStringField("minQuantity", Amounts.quantity(i, i.minQuantityLots()));
        json.writeStringField("maxQuantity", Amounts.quantity(i, i.maxQuantityLots()));
        json.writeStringField("minValue", Amounts.money(i.minNotionalUnits()));
        json.writeStringField("makerFee", Decimals.text(i.makerFeePpm(), PPM_EXPONENT));
        json.writeStringField("takerFee", Decimals.text(i.takerFeePpm(), PPM_EXPONENT));
        json.writeBooleanField("isFeeKnown", i.makerFeePpm() != 0 || i.takerFeePpm() != 0);
        json.writeEndObject();
    }

    /** The best quotes of what is traded. */
    public static void quotes(JsonGenerator json, EngineState state, Names names) throws IOException {
        json.writeStartArray();
        for (final Book book : traded(state)) {
            json.writeStartObject();
            quote(json, book, state.clock().nowNs());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void quote(JsonGenerator json, Book book, long nowNs) throws IOException {
        final Instrument i = book.instrument();
        json.writeNumberField("instrument", i.instrumentId());
        json.writeStringField("name", name(i));
        json.writeStringField("quoteAsset", i.quoteAsset());
        json.writeStringField("feed", book.feedState().name());
        json.writeNumberField("ageMillis", Math.max(0, (nowNs - book.updatedNs()) / 1_000_000));
        if (book.bidTicks() > 0) {
            json.writeStringField("bid", Amounts.price(i, book.bidTicks()));
            json.writeStringField("bidQuantity", Amounts.quantity(i, book.bidLots()));
            json.writeStringField("ask", Amounts.price(i, book.askTicks()));
            json.writeStringField("askQuantity", Amounts.quantity(i, book.askLots()));
        }
        if (book.lastTradeTicks() > 0) {
            json.writeStringField("last", Amounts.price(i, book.lastTradeTicks()));
        }
        if (book.markTicks() > 0) {
            json.writeStringField("mark", Amounts.price(i, book.markTicks()));
            json.writeStringField("fundingRate", Decimals.text(book.fundingRatePpb(), PPB_EXPONENT));
            json.writeStringField("nextFunding", Json.time(book.nextFundingNs()));
        }
    }

    /** One market: its quote and the best levels of both sides. */
    public static void depth(JsonGenerator json, Book book, long nowNs) throws IOException {
        json.writeStartObject();
        quote(json, book, nowNs);
        json.writeBooleanField("isDepthKnown", book.isDepthKnown());
        side(json, "bids", book.instrument(), book.bids());
        side(json, "asks", book.instrument(), book.asks());
        json.writeEndObject();
    }

    private static void side(JsonGenerator json, String name, Instrument instrument, DepthSide side)
            throws IOException {
        json.writeArrayFieldStart(name);
        for (int level = 0; level < Math.min(LEVELS, side.size()); level++) {
            json.writeStartArray();
            json.writeString(Amounts.price(instrument, side.priceTicks(level)));
            json.writeString(Amounts.quantity(instrument, side.quantityLots(level)));
            json.writeEndArray();
        }
        json.writeEndArray();
    }

    /** Bars of prices: start in milliseconds, first, highest, lowest, last. */
    public static void bars(JsonGenerator json, Instrument instrument, List<Bar> bars) throws IOException {
        json.writeStartArray();
        for (final Bar bar : bars) {
            json.writeStartArray();
            json.writeNumber(bar.startNs() / 1_000_000);
            json.writeString(Amounts.price(instrument, bar.open()));
            json.writeString(Amounts.price(instrument, bar.high()));
            json.writeString(Amounts.price(instrument, bar.low()));
            json.writeString(Amounts.price(instrument, bar.close()));
            json.writeEndArray();
        }
        json.writeEndArray();
    }

    /** Volumes by interval: start in milliseconds, market volume, quantity bought, quantity sold. */
    public static void volumes(JsonGenerator json, Instrument instrument, List<Volumes.Volume> volumes)
            throws IOException {
        json.writeStartArray();
        for (final Volumes.Volume volume : volumes) {
            json.writeStartArray();
            json.writeNumber(volume.startNs() / 1_000_000);
            json.writeString(Amounts.quantity(instrument, volume.marketLots()));
            json.writeString(Amounts.quantity(instrument, volume.boughtLots()));
            json.writeString(Amounts.quantity(instrument, volume.soldLots()));
            json.writeEndArray();
        }
        json.writeEndArray();
    }

    /** A length of time as people write it: 5s, 1m, 1h. In nanoseconds; 0 for other text. */
    public static long lengthNs(String text) {
        final String lower = text.toLowerCase(Locale.ROOT);
        if (!lower.matches("[1-9][0-9]{0,3}[smh]")) {
            return 0;
        }
        final long number = Long.parseLong(lower.substring(0, lower.length() - 1));
        return number
                * 1_000_000_000L
                * switch (lower.charAt(lower.length() - 1)) {
                    case 's' -> 1;
                    case 'm' -> 60;
                    default -> 3_600;
                };
    }
}
