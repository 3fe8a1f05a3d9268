package io.lockstep.simulation.exchange;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayingress.feed.binance.BuiltInExchangeInfo;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** What the exchange tells everybody over REST, with the weights and limits of its documents. */
final class PublicRest {
    private static final int OK = 200;
    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;

    /** An answer. */
    record Answer(int status, String body, int usedWeight, long retryAfterSeconds) {}

    private final ExchangeMarket market;
    private final ExchangeLimits spot = new ExchangeLimits(6_000);
    private final ExchangeLimits usdm = new ExchangeLimits(2_400);
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final Map<Venue, String> rules = new ConcurrentHashMap<>();
    private volatile int blockedBy;

    PublicRest(ExchangeMarket market) {
        this.market = market;
        for (final Venue venue : List.of(Venue.BINANCE_SPOT, Venue.BINANCE_USDM)) {
            rules.put(venue, new String(BuiltInExchangeInfo.body(venue), StandardCharsets.UTF_8));
        }
    }

    /** Every request, in order: path and query. */
    List<String> asked() {
        return asked;
    }

    /** From here on the exchange has other rules. */
    void changeRules(Venue venue, String old, String now) {
        rules.computeIfPresent(venue, (_, body) -> body.replace(old, now));
    }

    /** From here on it answers everything with a status, 451 say. */
    void block(int status) {
        blockedBy = status;
    }

    void ban(long untilNs) {
        spot.ban(untilNs);
        usdm.ban(untilNs);
    }

    List<String> violations() {
        final int tooMany = spot.askedWhileBanned() + usdm.askedWhileBanned();
        return tooMany == 0 ? List.of() : List.of(tooMany + " requests while the address was banned");
    }

    Answer answer(String uri, long nowNs) {
        asked.add(uri);
        if (blockedBy > 0) {
            return new Answer(blockedBy, "", 0, -1);
        }
        final QueryStringDecoder query = new QueryStringDecoder(uri);
        final Venue venue = query.path().startsWith("/fapi/") ? Venue.BINANCE_USDM : Venue.BINANCE_SPOT;
        final ExchangeLimits limits = venue == Venue.BINANCE_SPOT ? spot : usdm;
        final int limit = Integer.parseInt(first(query, "limit", "100"));
        final int status = limits.ask(nowNs, uri, weight(query.path(), limit));
        if (status != OK) {
            return new Answer(status, "{\"code\":-1003}", limits.used(), limits.retryAfterSeconds(nowNs));
        }
        final String body = switch (query.path()) {
            case "/api/v3/ping", "/fapi/v1/ping" -> "{}";
            case "/api/v3/exchangeInfo" -> spotRules(first(query, "symbols", ""));
            case "/fapi/v1/exchangeInfo" -> String.valueOf(rules.get(venue));
            case "/fapi/v1/fundingInfo" -> "[]";
            case "/api/v3/depth", "/fapi/v1/depth" -> depth(venue, first(query, "symbol", ""), limit);
            default -> "";
        };
        if (body.isEmpty()) {
            final int refusal = query.path().endsWith("exchangeInfo") ? BAD_REQUEST : NOT_FOUND;
            return new Answer(refusal, "{\"code\":-1121,\"msg\":\"Invalid symbol.\"}", limits.used(), -1);
        }
        return new Answer(OK, body, limits.used(), -1);
    }

    /** One symbol that is not listed, and there is no answer for any. */
    private String spotRules(String symbols) {
        for (final String name : symbols.replaceAll("[\\[\\]\"]", "").split(",")) {
            if (!name.isEmpty() && !BuiltInExchangeInfo.SYMBOLS.contains(name)) {
                return "";
            }
        }
        return String.valueOf(rules.get(Venue.BINANCE_SPOT));
    }

    private String depth(Venue venue, String symbol, int limit) {
        final ExchangeBook book = market.find(venue, symbol);
        return book == null ? "" : book.snapshot(limit);
    }

    private static int weight(String path, int limit) {
        return switch (path) {
            case "/api/v3/exchangeInfo" -> 20;
            case "/api/v3/depth" -> limit <= 100 ? 5 : limit <= 500 ? 25 : limit <= 1_000 ? 50 : 250;
            case "/fapi/v1/depth" -> limit <= 50 ? 2 : limit <= 100 ? 5 : limit <= 500 ? 10 : 20;
            default -> 1;
        };
    }

    private static String first(QueryStringDecoder query, String name, String otherwise) {
        return query.parameters().getOrDefault(name, List.of(otherwise)).getFirst();
    }
}
