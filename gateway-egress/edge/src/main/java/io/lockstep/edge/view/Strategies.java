package io.lockstep.edge.view;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lockstep.codecs.Unit;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Shard;
import io.lockstep.statemachine.engine.strategy.Parameter;
import io.lockstep.statemachine.engine.strategy.StrategySlot;
import io.lockstep.statemachine.wire.Names;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Strategies with their parameters, as JSON. */
public final class Strategies {
    /** Strategies declare a maximum of about this size only to prevent overflow. */
    private static final long UNBOUNDED = Long.MAX_VALUE / 1_024;

    private Strategies() {}

    /** All of them. */
    public static void strategies(JsonGenerator json, EngineState state, Names names) throws IOException {
        json.writeStartArray();
        for (int id = 0; id < state.strategies().end(); id++) {
            final StrategySlot slot = state.strategies().find(id);
            if (slot != null) {
                strategy(json, slot, names);
            }
        }
        json.writeEndArray();
    }

    /** Names and states only. */
    static void states(JsonGenerator json, EngineState state, Names names) throws IOException {
        json.writeStartArray();
        for (int id = 0; id < state.strategies().end(); id++) {
            final StrategySlot slot = state.strategies().find(id);
            if (slot != null) {
                json.writeStartObject();
                json.writeStringField("name", slot.name());
                json.writeStringField("state", slot.state().name());
                json.writeEndObject();
            }
        }
        json.writeEndArray();
    }

    private static void strategy(JsonGenerator json, StrategySlot slot, Names names) throws IOException {
        final Shard other = slot.context().otherShard();
        json.writeStartObject();
        json.writeNumberField("id", slot.strategyId());
        json.writeStringField("name", slot.name());
        json.writeStringField("kind", slot.kind());
        json.writeStringField("state", slot.state().name());
        json.writeStringField("shard", names.shard(slot.context().shard().shardId()));
        if (other != null) {
            json.writeStringField("otherShard", names.shard(other.shardId()));
        }
        json.writeArrayFieldStart("parameters");
        for (final Parameter parameter : Section.all(slot.context().parameters())) {
            final Unit unit = Units.of(parameter, slot.context().shard().instrument());
            json.writeStartObject();
            json.writeStringField("name", parameter.name());
            json.writeStringField("value", unit.number(parameter.get()));
            json.writeStringField("unit", unit.symbol());
            json.writeStringField("usual", unit.number(parameter.standard()));
            json.writeStringField("min", unit.number(parameter.min()));
            if (parameter.max() < UNBOUNDED) {
                json.writeStringField("max", unit.number(parameter.max()));
            }
            json.writeStringField("accepts", unit.description());
            json.writeStringField("description", ParameterDescriptions.of(slot.kind(), parameter.name()));
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    /** The one that somebody means by a name or a number; null where there is none. */
    public static @Nullable StrategySlot find(EngineState state, String nameOrNumber) {
        StrategySlot byNumber = null;
        for (int id = 0; id < state.strategies().end(); id++) {
            final StrategySlot slot = state.strategies().find(id);
            if (slot != null && slot.name().equalsIgnoreCase(nameOrNumber)) {
                return slot;
            }
            byNumber = Integer.toString(id).equals(nameOrNumber) ? slot : byNumber;
        }
        return byNumber;
    }
}
