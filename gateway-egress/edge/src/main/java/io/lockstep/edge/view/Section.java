package io.lockstep.edge.view;

import com.fasterxml.jackson.core.type.TypeReference;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.Slots;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * One part of the cell's current state. It is both a route, {@code GET /v1/NAME}, and a state channel of the stream.
 *
 * @param reader is called between two log entries
 * @param isHistorical whether it needs only the engine's state, and so can be read at an earlier log position
 */
public record Section<T>(
        String name, String summary, TypeReference<T> type, Function<EngineState, T> reader, boolean isHistorical) {
    /** The occupied slots, in the order of their IDs. */
    public static <S> List<S> all(Slots<S> slots) {
        final List<S> all = new ArrayList<>();
        for (int id = 0; id < slots.end(); id++) {
            final S value = slots.find(id);
            if (value != null) {
                all.add(value);
            }
        }
        return all;
    }
}
