package io.lockstep.archivetools.grid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GridTest {
    private static String values(String text) {
        final Grid grid = Grid.of(Map.of("x", text));
        return grid.axes().isEmpty()
                ? String.valueOf(grid.fixed().get("x"))
                : String.join(" ", grid.axes().getFirst().values());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "10            | 10",
                "10bp          | 10bp",
                "10,20,40      | 10 20 40",
                "10, 20 ,10    | 10 20",
                "10..30..10    | 10 20 30",
                "10..35..10    | 10 20 30",
                "1bp..2bp..0.5bp | 1bp 1.5bp 2.0bp",
                "1..2..0.5 bp  | 1bp 1.5bp 2.0bp",
                "-1..1..1      | -1 0 1",
                "1s..3s..1s,10s | 1s 2s 3s 10s",
                "0.1%..0.3%..0.1% | 0.1% 0.2% 0.3%"
            })
    void shouldUnderstandListsAndRanges(String text, String expected) {
        assertThat(values(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "10..30        | is not a range: write from..to..step",
                "30..10..5     | is empty: write the lower end first",
                "10..30..0     | is empty",
                "1s..3m..1s    | has two units",
                "a..b..c       | is not a range",
                "0..1000000..1 | has more than 1000000 values",
                "0..100000..1  | more than 10000 combinations"
            })
    void shouldSayWhatCanBeWritten(String text, String message) {
        assertThatThrownBy(() -> Grid.of(Map.of("x", text))).hasMessageContaining(message);
    }

    @Test
    void shouldTakeNoMoreThreadsThanThereIsMemoryFor() {
        assertThat(Cores.threads(1_000, 160, 64, 512)).isEqualTo(3);
        assertThat(Cores.threads(1_000, 160, 2, 512)).isEqualTo(2);
        assertThat(Cores.threads(1, 160, 64, 512)).isEqualTo(1);
        assertThat(Cores.threads(1_000, 160, 64, 100)).isEqualTo(1);
    }

    @Test
    void shouldSampleDistinctCombinationsFromAllOverAHugeGrid() {
        final Map<String, String> parameters = new LinkedHashMap<>();
        IntStream.range(0, 8).forEach(axis -> parameters.put("p" + axis, "0..999..1"));
        final Grid grid = Grid.ofAnySize(parameters);

        final List<Map<String, String>> sample = grid.sample(200, 7);

        assertThat(grid.count()).isEqualTo(BigInteger.TEN.pow(24));
        assertThat(sample).hasSize(200).doesNotHaveDuplicates().isNotEqualTo(grid.sample(200, 8));
        assertThat(grid.sample(50, 7)).isEqualTo(sample.subList(0, 50));
        for (final String name : parameters.keySet()) {
            assertThat(sample.stream()
                            .mapToInt(values -> Integer.parseInt(values.get(name)))
                            .average()
                            .orElseThrow())
                    .isBetween(400.0, 600.0);
        }
    }

    @Test
    void shouldSampleWithoutRepetitionUpToTheWholeGrid() {
        final Grid grid = Grid.of(Map.of("x", "1..20..1"));

        assertThat(grid.sample(19, 1)).hasSize(19).doesNotHaveDuplicates();
        assertThat(grid.sample(25, 1)).hasSize(20).startsWith(Map.of("x", "1"));
    }

    @Test
    void shouldHaveEachCombinationOnce() {
        final Random random = new Random(11);
        for (int run = 0; run < 200; run++) {
            final Map<String, String> parameters = new LinkedHashMap<>();
            int size = 1;
            for (int axis = 0; axis < random.nextInt(1, 5); axis++) {
                final int values = random.nextInt(1, 6);
                parameters.put("p" + axis, "1.." + values + "..1");
                size *= values;
            }
            final Grid grid = Grid.of(parameters);
            final Set<Map<String, String>> all = new HashSet<>();
            for (int i = 0; i < grid.size(); i++) {
                final Map<String, String> one = new LinkedHashMap<>(grid.fixed());
                one.putAll(grid.combination(i));
                assertThat(one.keySet()).containsExactlyInAnyOrderElementsOf(parameters.keySet());
                all.add(one);
            }
            assertThat(grid.size()).isEqualTo(size);
            assertThat(all).hasSize(size);
        }
    }
}
