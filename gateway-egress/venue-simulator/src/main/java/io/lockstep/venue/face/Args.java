package io.lockstep.venue.face;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.lockstep.venue.exchange.common.Json;
import io.lockstep.venue.exchange.common.Refusal;
import io.lockstep.venue.exchange.common.VenueError;
import io.lockstep.venue.exchange.common.VenueLimits;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What a request says, by name, as text; of what is nested only that it is there. */
public record Args(Map<String, String> values) {
    public static final Args NONE = new Args(Map.of());

    /** The codes of refusals whose message is a parameter's name. Each front end translates them. */
    public static final int MISSING = -9001;

    public static final int INVALID = -9002;

    private static final int BAD_REQUEST = 400;
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");
    private static final String NESTED = "{}";
    private static final int OBJECTS = 100;

    /** @return null where it was not sent or is empty */
    @Nullable
    public String find(String name) {
        final String value = values.get(name);
        return value == null || value.isEmpty() ? null : value;
    }

    /** Empty where it was not sent. */
    public String text(String name) {
        return values.getOrDefault(name, "");
    }

    public String require(String name) throws Refusal {
        final String value = find(name);
        if (value == null) {
            throw new Refusal(new VenueError(MISSING, name, BAD_REQUEST));
        }
        return value;
    }

    public boolean isTrue(String name) {
        return text(name).equals("true");
    }

    public long number(String name, long otherwise) throws Refusal {
        final String value = find(name);
        if (value != null && !NUMBER.matcher(value).matches()) {
            throw new Refusal(new VenueError(INVALID, name, BAD_REQUEST));
        }
        return value == null ? otherwise : Long.parseLong(value);
    }

    /** The same with something else in it. */
    public Args with(String name, String value) {
        final Map<String, String> more = new LinkedHashMap<>(values);
        more.put(name, value);
        return new Args(more);
    }

    public static Args ofQuery(QueryStringDecoder target) {
        final Map<String, String> query = new LinkedHashMap<>();
        target.parameters().forEach((name, values) -> query.put(name, values.getFirst()));
        return new Args(query);
    }

    /** A body: one object, or an array of them. @throws IOException where it is neither */
    public static List<Args> parse(String body) throws IOException {
        try (JsonParser json = Json.FACTORY.createParser(body)) {
            final JsonToken first = json.nextToken();
            final List<Args> all;
            if (first == JsonToken.START_ARRAY) {
                all = array(json);
            } else {
                require(first == JsonToken.START_OBJECT);
                all = List.of(object(json));
            }
            require(json.nextToken() == null);
            return all;
        }
    }

    /** The objects of the array where the parser stands. */
    public static List<Args> array(JsonParser json) throws IOException {
        final List<Args> all = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            require(json.currentToken() == JsonToken.START_OBJECT && all.size() < OBJECTS);
            all.add(object(json));
        }
        return all;
    }

    public static Args object(JsonParser json) throws IOException {
        final Map<String, String> values = new LinkedHashMap<>();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            final String name = json.currentName();
            final JsonToken value = json.nextToken();
            if (value == JsonToken.START_ARRAY) {
                final boolean isEmpty = json.nextToken() == JsonToken.END_ARRAY;
                while (!isEmpty && json.currentToken() != JsonToken.END_ARRAY) {
                    json.skipChildren();
                    json.nextToken();
                }
                values.put(name, isEmpty ? "" : NESTED);
            } else if (value == JsonToken.START_OBJECT) {
                json.skipChildren();
                values.put(name, NESTED);
            } else {
                values.put(name, value == JsonToken.VALUE_NULL ? "" : json.getText());
            }
            require(values.size() <= VenueLimits.PARAMETERS
                    && values.getOrDefault(name, "").length() <= VenueLimits.PARAMETER_CHARS);
        }
        return new Args(values);
    }

    private static void require(boolean isSo) throws IOException {
        if (!isSo) {
            throw new IOException("the arguments must be JSON objects within the venue's limits");
        }
    }
}
