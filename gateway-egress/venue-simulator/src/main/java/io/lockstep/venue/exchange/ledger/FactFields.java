package io.lockstep.venue.exchange.ledger;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.listing.Market;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The fields of a flat object, as text. */
final class FactFields {
    private final Map<String, String> values = new HashMap<>();

    FactFields(byte[] line) throws IOException {
        try (JsonParser json = Json.FACTORY.createParser(line)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw new IOException("not an object");
            }
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                final String name = json.currentName();
                if (!json.nextToken().isScalarValue()) {
                    throw new IOException("field " + name + " is not a plain value");
                }
                values.put(name, json.getText());
            }
            if (json.nextToken() != null) {
                throw new IOException("more than one object");
            }
        }
    }

    String text(String name) throws IOException {
        final String value = values.get(name);
        if (value == null) {
            throw new IOException("no field " + name);
        }
        return value;
    }

    /** The fields that a ledger of an earlier release, or of the other market, lacks. */
    String textOrEmpty(String name) {
        return values.getOrDefault(name, "");
    }

    /** Of these, by name, what it has. */
    Map<String, String> those(List<String> names) {
        final Map<String, String> found = new LinkedHashMap<>();
        for (final String name : names) {
            if (values.containsKey(name)) {
                found.put(name, textOrEmpty(name));
            }
        }
        return found;
    }

    long number(String name) throws IOException {
        try {
            return Long.parseLong(text(name));
        } catch (NumberFormatException _) {
            throw new IOException("field " + name + " is not a number");
        }
    }

    Market market() throws IOException {
        final String name = text("market");
        for (final Market market : Market.values()) {
            if (market.name().equals(name)) {
                return market;
            }
        }
        throw new IOException("unknown market " + name);
    }
}
