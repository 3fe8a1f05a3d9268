package io.lockstep.commands.json;

import com.fasterxml.jackson.core.JsonToken;

/** The value of a field in a flat JSON object, exactly as it was written. */
public record JsonField(JsonToken type, String text) {
    private static final int MAX_SHOWN_LENGTH = 40;

    public boolean isNull() {
        return type == JsonToken.VALUE_NULL;
    }

    /** The value for a message: shortened, and in quotes if it is a string. */
    public String shown() {
        final String shown = text.length() > MAX_SHOWN_LENGTH ? text.substring(0, MAX_SHOWN_LENGTH) + "…" : text;
        return type == JsonToken.VALUE_STRING ? '"' + shown + '"' : shown;
    }
}
