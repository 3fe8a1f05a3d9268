package io.lockstep.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.lockstep.commands.InvalidCommandException.Kind;
import io.lockstep.commands.json.JsonField;
import io.lockstep.commands.json.RecordBinder;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RecordBinderTest {
    private static <T> T read(Class<T> type, String json) {
        return RecordBinder.read(type, json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void shouldKeepEveryDigitOfANumber() {
        assertThat(read(SetLimit.class, "{'limit': 'open_orders', 'value': 0.10000000000000000001, 'shard': null}"))
                .isEqualTo(new SetLimit(RiskLimit.OPEN_ORDERS, "0.10000000000000000001", false, null, null, null));
    }

    @Test
    void shouldReadAPathComponentFromOnePlaceOnly() {
        final Map<String, JsonField> body = RecordBinder.fields("{\"order\": 5}".getBytes(StandardCharsets.UTF_8));
        assertThat(RecordBinder.read(CancelOrder.class, body, Map.of())).isEqualTo(new CancelOrder(5));
        assertThat(RecordBinder.read(CancelOrder.class, Map.of(), Map.of("order", "6")))
                .isEqualTo(new CancelOrder(6));
        assertThatThrownBy(() -> RecordBinder.read(CancelOrder.class, body, Map.of("order", "6")))
                .hasMessageContaining("unknown field");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "[] | MALFORMED_JSON | must be a JSON object",
                "{ | MALFORMED_JSON | not valid JSON at line 1",
                "{} {} | MALFORMED_JSON | content after",
                "{'a': 1, 'a': 2} | MALFORMED_JSON | duplicate field",
                "{'a': 01} | MALFORMED_JSON | not valid JSON",
                "{} | MISSING_FIELD | limit: this field is required",
                "{'limit': null} | MISSING_FIELD | limit: this field is required",
                "{'limit': 'OPEN_ORDERS', 'valeu': 1} | UNKNOWN_FIELD | the known fields are account, limit,",
                "{'limit': 'X'} | INVALID_VALUE | limit must be one of [MAX_ORDER_LOTS,",
                "{'limit': 'OPEN_ORDERS', 'remove': 'true'} | INVALID_VALUE | remove must be a boolean",
                "{'limit': 'OPEN_ORDERS', 'value': true} | INVALID_VALUE | but is a boolean",
                "{'limit': 'OPEN_ORDERS', 'value': ''} | INVALID_VALUE | 1 to 200 characters, but has 0",
                "{'limit': 'OPEN_ORDERS', 'value': [1]} | INVALID_VALUE | a single value"
            })
    void shouldNameWhatIsWrong(String json, Kind kind, String words) {
        final InvalidCommandException error =
                catchThrowableOfType(InvalidCommandException.class, () -> read(SetLimit.class, json));
        assertThat(error).hasMessageContaining(words);
        assertThat(error.kind()).isEqualTo(kind);
    }
}
