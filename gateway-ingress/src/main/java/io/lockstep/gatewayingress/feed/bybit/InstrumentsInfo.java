package io.lockstep.gatewayingress.feed.bybit;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.FeedFilters;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.FeedTerms;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.Refusals;
import io.lockstep.gatewayingress.feed.Symbols;
import io.lockstep.gatewayingress.feed.protocol.FeedLimits;
import io.lockstep.gatewayingress.feed.protocol.Json;
import io.lockstep.gatewayingress.feed.protocol.RuleFields;
import io.lockstep.gatewayingress.feed.protocol.RulesException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Reads trading rules from {@code /v5/market/instruments-info}. */
public final class InstrumentsInfo {
    /** A blocking GET request. */
    public interface Source {
        byte[] get(Venue venue, String pathAndQuery) throws IOException;
    }

    private static final int MAX_PAGES = 20;
    private static final Set<String> CLOSED_STATES =
            Set.of("PendingOpen", "PreLaunch", "Settling", "Delivering", "Closed");

    private static final int TYPICAL_FIELDS = 48;

    private final Map<String, String> envelope = new HashMap<>();
    private final Map<String, Map<String, String>> bySymbol = new HashMap<>();

    private InstrumentsInfo() {}

    /** The rules of those of the instruments that Bybit lists. */
    public static List<FeedInstrument> load(List<InstrumentKey> wanted, Source source) throws IOException {
        final Refusals refusals = new Refusals();
        final List<FeedInstrument> found = load(wanted, source, refusals);
        refusals.requireNone();
        return found;
    }

    /** Leaves out the instruments with unreadable rules, and adds them to {@code refusals}. */
    public static List<FeedInstrument> load(List<InstrumentKey> wanted, Source source, Refusals refusals)
            throws IOException {
        final Map<Venue, InstrumentsInfo> markets = new EnumMap<>(Venue.class);
        final List<FeedInstrument> found = new ArrayList<>();
        for (final InstrumentKey key : wanted) {
            InstrumentsInfo market = markets.get(key.venue());
            if (market == null) {
                market = loadMarket(key.venue(), source);
                markets.put(key.venue(), market);
            }
            final Map<String, String> entry = market.bySymbol.get(key.symbol());
            if (entry == null) {
                refusals.onUnlisted(key, market.bySymbol.keySet());
            } else {
                refusals.read(key, () -> instrument(key, new RuleFields(key.symbol(), entry)))
                        .ifPresent(found::add);
            }
        }
        return found;
    }

    /** The rules of those of the instruments that one recorded page lists. */
    static List<FeedInstrument> parsePage(Venue venue, byte[] body, List<InstrumentKey> wanted) throws RulesException {
        final InstrumentsInfo page = new InstrumentsInfo();
        page.readPage(body);
        final Refusals refusals = new Refusals();
        final List<FeedInstrument> found = new ArrayList<>();
        for (final InstrumentKey key : wanted) {
            final Map<String, String> entry = page.bySymbol.get(key.symbol());
            if (key.venue() == venue && entry != null) {
                refusals.read(key, () -> instrument(key, new RuleFields(key.symbol(), entry)))
                        .ifPresent(found::add);
            }
        }
        refusals.requireNone();
        return found;
    }

    private static InstrumentsInfo loadMarket(Venue venue, Source source) throws IOException {
        final InstrumentsInfo market = new InstrumentsInfo();
        final String path = "/v5/market/instruments-info?category=" + Symbols.market(venue) + "&limit=1000";
        String cursor = "";
        for (int page = 0; page < MAX_PAGES; page++) {
            cursor = market.readPage(source.get(venue, cursor.isEmpty() ? path : path + "&cursor=" + cursor));
            if (cursor.isEmpty()) {
                return market;
            }
        }
        throw new RulesException("Bybit's instrument list has more than " + MAX_PAGES + " pages");
    }

    /** Returns the cursor of the next page, which is already percent-encoded. */
    private String readPage(byte[] body) throws RulesException {
        envelope.clear();
        try {
            Json.readList(body, body.length, json -> {
                json.nextToken();
                flatten(json, envelope);
                return envelope;
            });
        } catch (IOException e) {
            throw new RulesException(
                    "invalid instrument list from Bybit: " + Json.reasonOf(e).meaning(), e);
        }
        final String cursor = envelope.getOrDefault("nextPageCursor", "");
        if (!"0".equals(envelope.get("retCode")) || !cursor.matches("(?:[\\w.=:,-]|%\\p{XDigit}{2})*+")) {
            throw new RulesException("invalid instrument list from Bybit: " + envelope);
        }
        return cursor;
    }

    /** Field names are unique across an instrument's nested filters. */
    private void flatten(JsonParser json, Map<String, String> fields) throws IOException {
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            final String name = json.currentName();
            final JsonToken value = json.nextToken();
            if (value == JsonToken.START_OBJECT) {
                flatten(json, fields);
            } else if (value == JsonToken.START_ARRAY && name.equals("list")) {
                while (Json.nextObject(json)) {
                    final Map<String, String> entry = HashMap.newHashMap(TYPICAL_FIELDS);
                    flatten(json, entry);
                    bySymbol.put(entry.getOrDefault("symbol", ""), entry);
                }
            } else if (value == JsonToken.START_ARRAY) {
                json.skipChildren();
            } else if (value != JsonToken.VALUE_NULL) {
                fields.put(name, json.getText());
            }
        }
    }

    /** On spot, {@code minOrderQty} and {@code maxOrderQty} are deprecated, and may be missing. */
    private static FeedInstrument instrument(InstrumentKey key, RuleFields rules) throws RulesException {
        final boolean isSpot = key.venue() == Venue.BYBIT_SPOT;
        final String step = isSpot ? "basePrecision" : "qtyStep";
        final int priceExponent = rules.exponent("tickSize");
        final int lotExponent = rules.exponent(step);
        final long maxMarketLots = rules.bound(isSpot ? "maxMarketOrderQty" : "maxMktOrderQty", lotExponent);
        final long maxLots =
                rules.bound(rules.has("maxLimitOrderQty") ? "maxLimitOrderQty" : "maxOrderQty", lotExponent);
        return new FeedInstrument(
                key.instrumentId(),
                key.venue(),
                isSpot ? InstrumentKind.SPOT : InstrumentKind.LINEAR_PERPETUAL,
                key.symbol(),
                rules.text("baseCoin"),
                rules.text("quoteCoin"),
                priceExponent,
                lotExponent,
                rules.positive("tickSize", priceExponent),
                rules.positive(step, lotExponent),
                Math.max(rules.positive(step, lotExponent), rules.bound("minOrderQty", lotExponent)),
                maxLots == 0 ? FeedLimits.TICKS_OR_LOTS : maxLots,
                rules.bound(isSpot ? "minOrderAmt" : "minNotionalValue", RuleFields.UNITS_EXPONENT),
                (isSpot ? FeedTerms.spot(rules.text("quoteCoin")) : perpetual(rules))
                        .withStatus(rules.status("status", "Trading", CLOSED_STATES)),
                new FeedFilters(
                        rules.bound("minPrice", priceExponent),
                        rules.bound("maxPrice", priceExponent),
                        new FeedFilters.MarketOrders(0, maxMarketLots, 0, true, false),
                        FeedFilters.NONE.sideBands(),
                        FeedFilters.NONE.caps()));
    }

    private static FeedTerms perpetual(RuleFields rules) throws RulesException {
        if (!rules.text("contractType").equals("LinearPerpetual")) {
            throw rules.failure(
                    "has the contract type " + rules.text("contractType") + ", but only LinearPerpetual is supported");
        }
        return FeedTerms.perpetual(rules.text("settleCoin"))
                .withFundingInterval(TimeUnit.MINUTES.toNanos(rules.positive("fundingInterval", 0)))
                .withExpiry(
                        rules.has("deliveryTime") ? TimeUnit.MILLISECONDS.toNanos(rules.number("deliveryTime", 0)) : 0);
    }
}
