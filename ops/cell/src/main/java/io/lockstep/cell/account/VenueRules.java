package io.lockstep.cell.account;

import io.lockstep.codecs.log.Venue;
import io.lockstep.gatewayegress.VenueVisit;
import io.lockstep.gatewayingress.feed.FeedInstrument;
import io.lockstep.gatewayingress.feed.InstrumentKey;
import io.lockstep.gatewayingress.feed.binance.ExchangeInfo;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Asks a venue for the rules of instruments, and for their last prices. */
final class VenueRules {
    private final VenueVisit visit;
    private final Venue venue;
    private final Map<String, String> headers;

    /** @param isDemo whether it is OKX's place to try things, which has the address of the real one */
    VenueRules(VenueVisit visit, Venue venue, boolean isDemo) {
        this.visit = visit;
        this.venue = venue;
        headers = isDemo ? Map.of("x-simulated-trading", "1") : Map.of();
    }

    /** Those that the venue lists. */
    List<FeedInstrument> of(List<InstrumentKey> wanted) throws IOException {
        final List<FeedInstrument> found = new ArrayList<>();
        if (venue == Venue.BINANCE_USDM) {
            found.addAll(parse(visit.get("/fapi/v1/exchangeInfo", headers), wanted));
            return found;
        }
        for (final InstrumentKey each : wanted) {
            try {
                found.addAll(parse(visit.get(path(each.symbol()), headers), List.of(each)));
            } catch (IOException e) {
                if (!String.valueOf(e.getMessage()).contains("-1121")) {
                    throw e; // that code means that it has no such symbol
                }
            }
        }
        return found;
    }

    private String path(String symbol) {
        return venue == Venue.BINANCE_SPOT
                ? "/api/v3/exchangeInfo?symbol=" + symbol
                : "/api/v5/public/instruments?instType=" + kind() + "&instId=" + symbol;
    }

    private String kind() {
        return venue.name().substring("OKX_".length());
    }

    private List<FeedInstrument> parse(String body, List<InstrumentKey> wanted) throws IOException {
        final byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        return venue == Venue.BINANCE_SPOT || venue == Venue.BINANCE_USDM
                ? ExchangeInfo.parse(venue, bytes, bytes.length, wanted)
                : io.lockstep.gatewayingress.feed.okx.ExchangeInfo.parse(venue, bytes, bytes.length, wanted);
    }

    /** As the venue writes it. */
    String lastPrice(String symbol) throws IOException {
        final String path = switch (venue) {
            case BINANCE_SPOT -> "/api/v3/ticker/price?symbol=";
            case BINANCE_USDM -> "/fapi/v2/ticker/price?symbol=";
            default -> "/api/v5/market/ticker?instId=";
        };
        final String body = visit.get(path + symbol, headers);
        final String price = body.replaceFirst("(?s).*\"(price|last)\"\\s*:\\s*\"([0-9.]+)\".*", "$2");
        if (price.equals(body)) {
            throw new IOException("the venue tells no price of " + symbol);
        }
        if (new BigDecimal(price).signum() == 0) {
            throw new IOException("nobody has traded " + symbol + " yet: its price is not known. Try again later");
        }
        return price;
    }
}
