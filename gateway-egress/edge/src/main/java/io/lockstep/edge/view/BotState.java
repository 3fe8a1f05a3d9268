package io.lockstep.edge.view;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.model.StrategyDetails;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Displays {@code self.state} from a checkpoint of {@code lockstep/runtime/checkpoint.py}, in which each list starts with its Python type. */
final class BotState {
    private static final int FORMAT = 1;

    private BotState() {}

    /** Empty for a checkpoint of another format. Names with a leading underscore are private, as are those of the Freqtrade layer. */
    static List<StrategyDetails.Item> of(String checkpoint) {
        try {
            final JsonNode fields = Json.MAPPER
                    .reader()
                    .with(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
                    .readTree(checkpoint);
            return fields.path(0).asInt() != FORMAT
                    ? List.of()
                    : fields.path(1).properties().stream()
                            .filter(each -> !each.getKey().startsWith("_")
                                    && !each.getKey().startsWith("freqtrade/"))
                            .map(each -> new StrategyDetails.Item(each.getKey(), text(each.getValue())))
                            .toList();
        } catch (IOException _) {
            return List.of();
        }
    }

    private static String text(JsonNode value) {
        if (value.isObject()) {
            return value.properties().stream()
                    .map(each -> each.getKey() + ": " + text(each.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        } else if (!value.isArray()) {
            return value.isNull() ? "None" : value.asText();
        }
        final String type = value.path(0).asText();
        final Stream<JsonNode> items =
                IntStream.range(type.equals("deque") ? 2 : 1, value.size()).mapToObj(value::get);
        return switch (type) {
            case "decimal", "date", "datetime" -> value.path(1).asText();
            case "dict" ->
                items.map(pair -> text(pair.path(0)) + ": " + text(pair.path(1)))
                        .collect(Collectors.joining(", ", "{", "}"));
            default -> items.map(BotState::text).collect(Collectors.joining(", ", "[", "]"));
        };
    }
}
