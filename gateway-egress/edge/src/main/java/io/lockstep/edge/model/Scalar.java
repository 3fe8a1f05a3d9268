package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonValue;

/** A request field that is a JSON string or a JSON number. The text is exactly what the client sent. */
public record Scalar(@JsonValue String text) {
    @Override
    public String toString() {
        return text;
    }
}
