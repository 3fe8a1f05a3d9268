package io.lockstep.edge.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.ProblemType;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FieldsTest {
    private static final int EXPONENT = -5;

    private static Fields parse(String json) {
        return Fields.parse(json.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void shouldReadWhatIsMeant() {
        final Fields fields = parse("{\"a\": \"0.05\", \"b\": 1.5, \"c\": true, \"d\": null}");
        assertThat(fields.decimal("a", EXPONENT)).isEqualTo(5_000);
        assertThat(fields.decimal("b", EXPONENT)).isEqualTo(150_000);
        assertThat(fields.flag("c")).isTrue();
        assertThat(fields.optional("d")).isNull();
        fields.end();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"1,000.5\"  | must not contain a comma",
                "\"1.000,5\"  | must not contain a comma",
                "\"1e-9\"     | Write 0.000000001",
                "1e-9         | Write 0.000000001",
                "1E3          | Write 1000",
                "\"0.000001\" | at most 5 decimals",
                "\"-1\"       | must be positive",
                "\"٣\"        | must be a number",
                "\"+1\"       | must be a number",
                "\"\"         | must be a number",
                "\" 1\"       | must be a number",
                "\"0x10\"     | must be a number",
                "\"NaN\"      | must be a number",
                "1e999999999  | must be a number",
                "\"99999999999999999999\" | must fit in 64 bits",
                "true         | but is true",
                "[1]          | a single value",
            })
    void shouldSayWhatIsWrongWithANumber(String value, String words) {
        final Problem problem = catchThrowableOfType(
                Problem.class, () -> parse("{\"quantity\": " + value + "}").decimal("quantity", EXPONENT));
        assertThat(problem).hasMessageStartingWith("quantity must ");
        assertThat(new String(problem.answer("").body(), StandardCharsets.UTF_8))
                .contains(words);
        assertThat(problem.type()).isEqualTo(ProblemType.INVALID_VALUE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "[]",
                "{",
                "{\"a\": 1",
                "{} {}",
                "{\"a\": 1, \"a\": 2}",
                "nonsense",
                "{\"a\": 01}",
                "\"text\"",
                "{'a': 1}"
            })
    void shouldRefuseWhatIsNoObject(String json) {
        final Problem problem = catchThrowableOfType(Problem.class, () -> parse(json));
        assertThat(problem.type()).isEqualTo(ProblemType.MALFORMED_JSON);
        assertThat(problem).hasMessageStartingWith("the body ").hasMessageNotContaining("REDACTED");
    }

    @Test
    void shouldRefuseWhatNobodyAskedFor() {
        final Fields fields = parse("{\"pirce\": \"5\"}");
        fields.optional("price");
        assertThat(catchThrowableOfType(Problem.class, fields::end)).hasMessageContaining("the known fields are price");
    }

    /** Whatever is sent, the answer is one that says what is wrong. */
    @Test
    void shouldAnswerToAnything() {
        final String valid =
                "{\"shard\": \"BTCUSDT.spot#0\", \"quantity\": \"0.05\", \"price\": 60000.5, \"flag\": true}";
        for (int seed = 0; seed < 20_000; seed++) {
            final Random random = new Random(seed);
            final byte[] bytes = valid.getBytes(StandardCharsets.UTF_8);
            for (int i = 1 + random.nextInt(4); i > 0; i--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
            }
            try {
                final Fields fields = Fields.parse(bytes);
                assertThat(fields.decimal("quantity", EXPONENT)).isNotNegative();
                assertThat(fields.decimal("price", EXPONENT)).isNotNegative();
                fields.flag("flag");
                fields.optional("shard");
                fields.end();
            } catch (Problem problem) {
                assertThat(problem.getMessage()).as("seed %d", seed).isNotBlank();
            }
        }
    }
}
