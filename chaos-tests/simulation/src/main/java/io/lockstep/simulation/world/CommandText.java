package io.lockstep.simulation.world;

import com.fasterxml.jackson.core.JsonToken;
import io.lockstep.commands.OperatorCommand;
import io.lockstep.commands.json.JsonField;
import io.lockstep.commands.json.RecordBinder;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Builds an operator's command from the API's fields. */
public final class CommandText {
    private CommandText() {}

    /** @param arguments such as {@code shard=1 force}; a field without a value is true */
    public static OperatorCommand parse(Class<? extends OperatorCommand> type, String arguments) {
        final Map<String, JsonField> fields = new HashMap<>();
        Stream.of(arguments.split(" ", -1))
                .filter(field -> !field.isEmpty())
                .map(field -> field.split("=", 2))
                .forEach(field -> fields.put(
                        field[0],
                        field.length == 1
                                ? new JsonField(JsonToken.VALUE_TRUE, "true")
                                : new JsonField(JsonToken.VALUE_STRING, field[1])));
        return RecordBinder.read(type, fields, Map.of());
    }
}
