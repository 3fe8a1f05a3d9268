package io.lockstep.process.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class LastDayOptionsTest {
    @Test
    void shouldEndOnTheSameDay() {
        for (final String option : List.of("--before=2024-03-01", "--through=2024-02-29")) {
            final LastDayOptions end = CommandLine.populateCommand(new LastDayOptions(), option);
            assertThat(end.orExclusive(null)).isEqualTo("2024-03-01");
            assertThatThrownBy(() -> end.orExclusive("2024-03-01")).hasMessageContaining("only one of");
        }
        assertThat(new LastDayOptions().orExclusive("2024-03-01T12:00")).isEqualTo("2024-03-01T12:00");
    }
}
