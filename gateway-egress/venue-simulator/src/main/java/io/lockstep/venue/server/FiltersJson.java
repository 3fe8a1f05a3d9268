package io.lockstep.venue.server;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.gatewayingress.feed.FeedFilters;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.venue.exchange.book.MarketTape;
import io.lockstep.venue.exchange.common.Decimals;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.common.VenueLimits;
import io.lockstep.venue.exchange.listing.Listing;
import io.lockstep.venue.exchange.listing.Market;
import io.lockstep.venue.exchange.order.Stop;
import java.io.IOException;

/** The rules that an order must keep, as exchangeInfo lists them; of each that is listed, orders are refused by it. */
final class FiltersJson {
    private static final long PPM = 1_000_000;
    private static final int PPM_EXPONENT = -6;

    /** The decimals of USD-M's multipliers. */
    private static final int MULTIPLIER_DECIMALS = 4;

    private FiltersJson() {}

    static void write(JsonGenerator json, Listing listing) throws IOException {
        write(json, "filters", listing);
    }

    /** As an account asks for them: none are of the account alone. */
    static Json.Body ofAccount(Listing listing) {
        return Json.object(json -> {
            CommonJson.strings(json, "exchangeFilters");
            write(json, "symbolFilters", listing);
            CommonJson.strings(json, "assetFilters");
        });
    }

    private static void write(JsonGenerator json, String name, Listing listing) throws IOException {
        json.writeArrayFieldStart(name);
        filter(json, "PRICE_FILTER", () -> {
            json.writeStringField("minPrice", listing.price(listing.minPriceTicks()));
            json.writeStringField("maxPrice", listing.price(listing.maxPriceTicks()));
            json.writeStringField("tickSize", listing.price(listing.rules().priceStepTicks()));
        });
        final FeedInstrument rules = listing.rules();
        final FeedFilters.MarketOrders market = listing.marketOrders();
        filter(
                json,
                "LOT_SIZE",
                () -> quantities(
                        json, listing, rules.minQuantityLots(), rules.maxQuantityLots(), rules.quantityStepLots()));
        filter(
                json,
                "MARKET_LOT_SIZE",
                () -> quantities(json, listing, market.minLots(), market.maxLots(), market.stepLots()));
        if (listing.market() == Market.SPOT) {
            writeSpot(json, listing);
        } else {
            writeUsdm(json, listing);
        }
        json.writeEndArray();
    }

    private static void writeSpot(JsonGenerator json, Listing listing) throws IOException {
        final FeedTerms terms = listing.rules().terms();
        filter(json, "TRAILING_DELTA", () -> {
            json.writeNumberField("minTrailingAboveDelta", Stop.TRAILING_BIPS_MIN);
            json.writeNumberField("maxTrailingAboveDelta", Stop.TRAILING_BIPS_MAX);
            json.writeNumberField("minTrailingBelowDelta", Stop.TRAILING_BIPS_MIN);
            json.writeNumberField("maxTrailingBelowDelta", Stop.TRAILING_BIPS_MAX);
        });
        if (terms.bandUpPpm() > 0) {
            filter(json, "PERCENT_PRICE_BY_SIDE", () -> {
                final FeedFilters.SideBands bands = listing.bands();
                json.writeStringField("bidMultiplierUp", multiplier(bands.buyUpPpm(), 0));
                json.writeStringField("bidMultiplierDown", multiplier(-bands.buyDownPpm(), 0));
                json.writeStringField("askMultiplierUp", multiplier(bands.sellUpPpm(), 0));
                json.writeStringField("askMultiplierDown", multiplier(-bands.sellDownPpm(), 0));
                json.writeNumberField("avgPriceMins", MarketTape.AVERAGE_MINUTES);
            });
        }
        filter(json, "NOTIONAL", () -> {
            json.writeStringField("minNotional", Decimals.money(listing.rules().minNotionalUnits()));
            json.writeBooleanField("applyMinToMarket", listing.marketOrders().hasMinNotional());
            if (terms.maxNotionalUnits() > 0) {
                json.writeStringField("maxNotional", Decimals.money(terms.maxNotionalUnits()));
                json.writeBooleanField(
                        "applyMaxToMarket", listing.marketOrders().hasMaxNotional());
            }
            json.writeNumberField("avgPriceMins", MarketTape.AVERAGE_MINUTES);
        });
        limit(json, "MAX_NUM_ORDERS", "maxNumOrders", listing.caps().orders());
        limit(json, "MAX_NUM_ORDER_LISTS", "maxNumOrderLists", listing.caps().orderLists());
        limit(json, "MAX_NUM_ALGO_ORDERS", "maxNumAlgoOrders", listing.caps().algoOrders());
        limit(json, "MAX_NUM_ORDER_AMENDS", "maxNumOrderAmends", VenueLimits.AMENDMENTS);
        final long positionLots = listing.caps().positionLots();
        if (positionLots > 0) {
            filter(json, "MAX_POSITION", () -> json.writeStringField("maxPosition", listing.quantity(positionLots)));
        }
    }

    private static void writeUsdm(JsonGenerator json, Listing listing) throws IOException {
        final FeedTerms terms = listing.rules().terms();
        limit(json, "MAX_NUM_ORDERS", "limit", listing.caps().orders());
        limit(json, "MAX_NUM_ALGO_ORDERS", "limit", VenueLimits.OPEN_ALGO_ORDERS);
        filter(
                json,
                "MIN_NOTIONAL",
                () -> json.writeStringField(
                        "notional", Decimals.money(listing.rules().minNotionalUnits())));
        if (terms.bandUpPpm() > 0) {
            filter(json, "PERCENT_PRICE", () -> {
                json.writeStringField("multiplierUp", multiplier(terms.bandUpPpm(), MULTIPLIER_DECIMALS));
                json.writeStringField("multiplierDown", multiplier(-terms.bandDownPpm(), MULTIPLIER_DECIMALS));
                json.writeStringField("multiplierDecimal", Integer.toString(MULTIPLIER_DECIMALS));
            });
        }
    }

    private interface Fields {
        void write() throws IOException;
    }

    private static void filter(JsonGenerator json, String type, Fields fields) throws IOException {
        json.writeStartObject();
        json.writeStringField("filterType", type);
        fields.write();
        json.writeEndObject();
    }

    private static void limit(JsonGenerator json, String type, String name, long limit) throws IOException {
        filter(json, type, () -> json.writeNumberField(name, limit));
    }

    private static void quantities(JsonGenerator json, Listing listing, long minLots, long maxLots, long stepLots)
            throws IOException {
        json.writeStringField("minQty", listing.quantity(minLots));
        json.writeStringField("maxQty", listing.quantity(maxLots));
        json.writeStringField("stepSize", listing.quantity(stepLots));
    }

    /** One and so much more or less. */
    private static String multiplier(long awayPpm, int decimals) {
        return Decimals.shortest(PPM + awayPpm, PPM_EXPONENT, decimals);
    }
}
