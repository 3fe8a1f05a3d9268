package io.lockstep.archivetools.build;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.lockstep.archivetools.state.Part;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads what {@code archive state --json} prints: an object is a part, all else a fact, as it is written. */
final class StateJson {
    private static final JsonFactory JSON = new JsonFactory();

    private StateJson() {}

    /** @throws IOException where it is not one object */
    static Part read(String text) throws IOException {
        try (JsonParser json = JSON.createParser(text)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw new IOException("the build's state must be a JSON object, but is "
                        + text.lines().findFirst().orElse("nothing"));
            }
            return part("", json);
        }
    }

    private static Part part(String name, JsonParser json) throws IOException {
        final Map<String, Object> facts = new LinkedHashMap<>();
        final List<Part> parts = new ArrayList<>();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            final String field = json.currentName();
            if (json.nextToken() == JsonToken.START_OBJECT) {
                parts.add(part(field, json));
            } else {
                facts.put(field, fact(json));
            }
        }
        return new Part(name, facts, parts);
    }

    private static Object fact(JsonParser json) throws IOException {
        if (json.currentToken() != JsonToken.START_ARRAY) {
            return json.getText();
        }
        final List<Object> all = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            all.add(json.currentToken() == JsonToken.START_OBJECT ? part("", json) : fact(json));
        }
        return all;
    }
}
