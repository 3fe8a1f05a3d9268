package io.lockstep.venue;

import io.lockstep.codecs.venue.VenueRegistry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The query string of an admin request, split into the market that {@code exchange=NAME} selects and the rest.
 *
 * @param exchange empty for all markets
 */
record AdminQuery(String exchange, String rest) {
    private static final String PREFIX = "exchange=";

    static AdminQuery parse(@Nullable String query) {
        final List<String> names = new ArrayList<>();
        final List<String> rest = new ArrayList<>();
        for (final String part : Objects.toString(query, "").split("&", -1)) {
            if (part.startsWith(PREFIX)) {
                names.add(part.substring(PREFIX.length()));
            } else {
                rest.add(part);
            }
        }
        if (names.size() > 1 || !VenueRegistry.names().containsAll(names)) {
            throw new IllegalArgumentException(
                    "exchange must be one of " + VenueRegistry.names() + ", but is " + names);
        }
        return new AdminQuery(String.join("", names), String.join("&", rest));
    }

    /** The selected markets by exchange. All must be open, so that no request is executed in part. */
    Map<String, OpenMarket> select(Markets markets) {
        final List<MarketSlot> slots = exchange.isEmpty()
                ? markets.slots()
                : List.of(markets.find(exchange)
                        .orElseThrow(() -> new IllegalArgumentException(
                                "exchange must be one of " + names(markets) + ", but is " + exchange)));
        final Map<String, OpenMarket> selected = new LinkedHashMap<>();
        for (final MarketSlot slot : slots) {
            final OpenMarket market = slot.market();
            if (market == null) {
                throw new IllegalArgumentException(slot + " is not open (" + slot.problem()
                        + "). Try again later, or select another with exchange=NAME");
            }
            selected.put(slot.exchange(), market);
        }
        return selected;
    }

    OpenMarket selectOne(Markets markets) {
        if (exchange.isEmpty() && markets.slots().size() > 1) {
            throw new IllegalArgumentException("the paper venue has the exchanges " + names(markets)
                    + ". Select one with exchange=NAME, or --exchange in a command");
        }
        return select(markets).values().iterator().next();
    }

    private static List<String> names(Markets markets) {
        return markets.slots().stream().map(MarketSlot::exchange).toList();
    }
}
