package io.lockstep.process.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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

    @Command
    private static final class Dated {
        @Mixin
        final LastDayOptions lastDay = new LastDayOptions();

        @Option(names = "--from")
        @SuppressWarnings("UnusedVariable")
        String from = "";
    }

    @ParameterizedTest
    @CsvSource({
        "--from=1970-01-01 --through=1970-01-31, period: 1970-01-01T00:00:00Z <= time < 1970-02-01T00:00:00Z",
        "--before=1970-02-01, period: time < 1970-02-01T00:00:00Z",
        "--from=1970-01-01, ''"
    })
    void shouldPrintThePeriodIfItHasAnEnd(String arguments, String expected) {
        final Dated command = new Dated();
        final StringWriter err = new StringWriter();
        new CommandLine(command).setErr(new PrintWriter(err)).parseArgs(arguments.split(" "));
        command.lastDay.print(0, 31, ChronoUnit.DAYS);
        assertThat(err.toString().strip()).isEqualTo(expected);
    }
}
