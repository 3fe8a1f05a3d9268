package io.lockstep.codecs.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TextIdsTest {
    @Test
    void shouldKeepADecimalId() {
        assertThat(TextIds.number("2290000000050703789")).isEqualTo(2290000000050703789L);
    }

    /** The value was computed with Python's hashlib and uuid. Stored logs depend on it. */
    @Test
    void shouldHashOtherIdsAsEarlierBuildsDid() {
        assertThat(TextIds.number("0ab1bdf7-4219-438b-b30a-32ec863018f7")).isEqualTo(3600660420447044011L);
    }

    @Test
    void shouldGiveDistinctPositiveNumbers() {
        assertThat(Stream.of("", "0", "-1", "1", "01", "9223372036854775808").map(TextIds::number))
                .doesNotHaveDuplicates()
                .allMatch(number -> number > 0);
    }
}
