package io.lockstep.simulation.exchange;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One symbol's book as the exchange has it, and as it lately was: after each update, its best levels. */
final class ExchangeBook {
    /** Levels of a side that are compared. */
    static final int COMPARED = 10;

    private static final int REMEMBERED = 20_000;

    private final TreeMap<BigDecimal, String> bids = new TreeMap<>(Comparator.reverseOrder());
    private final TreeMap<BigDecimal, String> asks = new TreeMap<>();
    private final Map<Long, String> history = new LinkedHashMap<>();
    private long lastId;

    /** All there is, or what changed: quantities are absolute, and 0 removes a level. */
    synchronized void apply(long id, boolean isSnapshot, JsonNode newBids, JsonNode newAsks) {
        if (isSnapshot) {
            bids.clear();
            asks.clear();
        }
        apply(newBids, bids);
        apply(newAsks, asks);
        lastId = id;
        history.put(id, best());
        if (history.size() > REMEMBERED) {
            history.remove(history.keySet().iterator().next());
        }
    }

    private static void apply(JsonNode levels, SortedMap<BigDecimal, String> side) {
        for (final JsonNode each : levels) {
            final BigDecimal price = new BigDecimal(each.get(0).asText());
            final String quantity = each.get(1).asText();
            if (new BigDecimal(quantity).signum() == 0) {
                side.remove(price);
            } else {
                side.put(price, quantity);
            }
        }
    }

    private String best() {
        final StringBuilder text = new StringBuilder();
        bids.entrySet().stream().limit(COMPARED).forEach(level -> add(text, level.getKey(), level.getValue()));
        text.append('|');
        asks.entrySet().stream().limit(COMPARED).forEach(level -> add(text, level.getKey(), level.getValue()));
        return text.toString();
    }

    private static void add(StringBuilder text, BigDecimal price, String quantity) {
        text.append(word(price))
                .append('x')
                .append(word(new BigDecimal(quantity)))
                .append(' ');
    }

    /** A number as it is compared. */
    static String word(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    boolean isKnown() {
        return lastId > 0;
    }

    /** The best levels as they were after an update; null where it is not known, or long ago. */
    synchronized @Nullable String at(long id) {
        return history.get(id);
    }

    /** The body of a REST answer. */
    String snapshot(int limit) {
        return "{\"lastUpdateId\":" + lastId + ",\"bids\":" + levels(bids, limit) + ",\"asks\":" + levels(asks, limit)
                + "}";
    }

    private static String levels(SortedMap<BigDecimal, String> side, int limit) {
        final StringBuilder text = new StringBuilder("[");
        side.entrySet().stream()
                .limit(limit)
                .forEach(level -> text.append(text.length() > 1 ? "," : "")
                        .append("[\"")
                        .append(level.getKey().toPlainString())
                        .append("\",\"")
                        .append(level.getValue())
                        .append("\"]"));
        return text.append(']').toString();
    }
}
