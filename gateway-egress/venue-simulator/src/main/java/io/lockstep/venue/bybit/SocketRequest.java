package io.lockstep.venue.bybit;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.face.Args;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A message from a web socket's client.
 *
 * @param fields the top-level values and those of {@code header}, by lower-case name
 * @param words the arguments that are values: topics or credentials
 * @param order the argument that is an object
 */
record SocketRequest(Map<String, String> fields, List<String> words, Args order) {
    static SocketRequest parse(byte[] text) throws IOException {
        final Map<String, String> fields = new HashMap<>();
        final List<String> words = new ArrayList<>();
        Args order = Args.NONE;
        try (JsonParser json = Json.FACTORY.createParser(text)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw new IOException("not an object");
            }
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                final String name = json.currentName().toLowerCase(Locale.ROOT);
                switch (json.nextToken()) {
                    case START_OBJECT ->
                        Args.object(json)
                                .values()
                                .forEach((key, value) -> fields.put(key.toLowerCase(Locale.ROOT), value));
                    case START_ARRAY -> order = arguments(json, words);
                    default -> fields.put(name, json.getText());
                }
            }
        }
        return new SocketRequest(fields, words, order);
    }

    private static Args arguments(JsonParser json, List<String> words) throws IOException {
        Args order = Args.NONE;
        while (json.nextToken() != JsonToken.END_ARRAY) {
            if (json.currentToken() == JsonToken.START_OBJECT) {
                order = Args.object(json);
            } else {
                words.add(json.skipChildren().getText());
            }
        }
        return order;
    }

    String field(String name) {
        return fields.getOrDefault(name, "");
    }
}
