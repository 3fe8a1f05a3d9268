package io.lockstep.gatewayegress.venue.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

final class FlatJsonTest {
    private record Sample(FlatJson json, Map<String, String> expected) {}

    private static FlatJson parse(String text) throws IOException {
        return FlatJson.only(FlatJson.parse(text));
    }

    /** Few names and similar values make documents share layouts and repeat paths. Long names overflow the caches. */
    @Test
    void shouldKeepEachDocumentsValuesWhileOthersAreParsed() throws IOException {
        final Random random = new Random(1);
        final List<Sample> samples = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            final Map<String, String> expected = new HashMap<>();
            final StringJoiner text = new StringJoiner(",", "{", "}");
            for (int field = random.nextInt(4); field > 0; field--) {
                final String name = random.nextInt(50) == 0 ? i + "n".repeat(9_000) : "f" + random.nextInt(3);
                final String value = (random.nextBoolean() ? "1" : "€").repeat(random.nextInt(3));
                final boolean isNested = random.nextBoolean();
                text.add(String.format(isNested ? "\"%s\":[null,{\"x\":\"%s\"}]" : "\"%s\":\"%s\"", name, value));
                expected.put(isNested ? name + ".1.x" : name, value);
            }
            samples.add(new Sample(parse(text.toString()), expected));
        }

        for (final Sample sample : samples) {
            final Map<String, String> actual = new HashMap<>();
            sample.json.paths().forEach(path -> actual.put(path, sample.json.optional(path)));
            assertThat(actual).isEqualTo(sample.expected);
        }
    }

    @Test
    void shouldLeaveNothingOfARejectedDocument() throws IOException {
        assertThatIOException()
                .isThrownBy(() ->
                        parse("{\"a\":1,\"b\":\"" + "x".repeat(4_097) + "\"}").text("b"));
        assertThatIOException().isThrownBy(() -> parse("{\"a\":1,\"b\":[2"));

        final FlatJson json = parse("{\"n\":-12,\"d\":1.50,\"e\":[],\"t\":true,\"s\":\"a\\nb\"}");

        assertThat(json.paths()).containsExactlyInAnyOrder("n", "d", "e", "t", "s");
        assertThat(json.number("n")).isEqualTo(-12);
        assertThat(json.find("e")).isEqualTo("[]");
        assertThat(json.flag("t")).isTrue();
        assertThat(json.text("s")).isEqualTo("a\nb");
        assertThatIOException().isThrownBy(() -> json.number("d")).withMessage("d is not an integer: 1.50");
    }
}
