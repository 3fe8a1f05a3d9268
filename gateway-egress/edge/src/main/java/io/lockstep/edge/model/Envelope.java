package io.lockstep.edge.model;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.lockstep.commands.json.Doc;
import io.lockstep.statemachine.wire.EngineHost;

@Doc("Data with the point in the log that it reflects")
public record Envelope<T>(@JsonUnwrapped LogPoint point, T data) {
    public static <T> Envelope<T> of(EngineHost host, T data) {
        return new Envelope<>(LogPoint.of(host), data);
    }
}
