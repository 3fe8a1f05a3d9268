package io.lockstep.process.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OverriddenSettingsTest {
    private static List<String> find(String text) {
        return OverriddenSettings.in(text, ConfigFactory.parseString(text));
    }

    @Test
    void shouldNameBothLinesAndNoSecret() {
        assertThat(
                        find(
                                "cell {\n backstop = \"3%\" # mine }\n}\ninclude \"none\"\ncell.backstop = \"1%\"\nkey = 1, key = 2"))
                .containsExactly(
                        "cell.backstop = 3% in line 2 has no effect: line 5 overrides it with 1%",
                        "key in line 6 has no effect: line 6 overrides it");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a = 1, a = \"1\"",
                "a = TRUE, a = true",
                "a = [1], a += 2",
                "a = 1, a = ${?A}",
                "a { b = 1 }, a { c = 2 }",
                "a = [{ b = 1 }, { b = 2 }]",
                "b = 1, a = \"\"\"\nb = 2\n\"\"\"",
                "b = 1, a = { c = 1 } { b = 2 }",
                "b = 1, a\n{ b = 2 }"
            })
    void shouldAcceptLinesThatHaveAnEffect(String text) {
        assertThat(find(text)).isEmpty();
    }

    @Test
    void shouldFindEachOverriddenValueInAnyNotation() {
        final List<String> notations = List.of("a.k%d = %d", "a { k%d: %d }", "\"a\" = {\n k%d =\n \"%d\" // {\n}");
        final Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            final int[] keys = random.ints(6, 0, 3).toArray();
            final String text = IntStream.range(0, keys.length)
                    .mapToObj(i -> notations.get(random.nextInt(3)).formatted(keys[i], i))
                    .collect(Collectors.joining(random.nextBoolean() ? "\n" : ", "));
            assertThat(find(text))
                    .as(text)
                    .hasSize(keys.length - (int) IntStream.of(keys).distinct().count());
        }
    }
}
