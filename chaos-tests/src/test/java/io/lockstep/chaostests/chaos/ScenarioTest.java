package io.lockstep.chaostests.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ScenarioTest {
    @Test
    void shouldHaveEachScenarioInOnePart() {
        assertThat(Stream.of("1/3", "2/3", "3/3").flatMap(part -> Scenario.part(part).stream()))
                .containsExactlyInAnyOrder(Scenario.values());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "2", "0/4", "5/4", "1/0", "99/99", "a/b"})
    void shouldRejectAPartThatWouldRunNothing(String part) {
        assertThatThrownBy(() -> Scenario.part(part)).hasMessageContaining("--part must be I/N");
    }
}
