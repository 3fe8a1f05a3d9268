package io.lockstep.gatewayingress.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

class CommandMainTest {
    private final StringWriter errors = new StringWriter();

    @Test
    void shouldAcceptTheApprovalCommandThatItPrints() {
        final List<String> words = List.of(Commands.approvalCommand(7).split(" "));
        assertThat(words).startsWith("lockstep", "command");

        final String[] arguments = words.subList(2, words.size()).toArray(String[]::new);
        final ParseResult parsed = new CommandLine(new CommandMain()).parseArgs(arguments);
        final Object settings = parsed.matchedOptionValue("--set", List.of());
        assertThat(settings).isEqualTo(List.of("principal=THEIR-NAME"));
        final ParseResult approve = parsed.subcommand();
        assertThat(approve.commandSpec().name()).isEqualTo("approve");
        final Object change = approve.matchedPositionalValue(0, 0L);
        assertThat(change).isEqualTo(7L);
    }

    /** Usage errors exit with 2 before any connection is made. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--stop 9 --take-profit 11 | --stop cannot be combined with --take-profit",
                "--stop 9 --trail-ppm 500 | --stop cannot be combined with --trail-ppm",
                "--price 9 --trail-ppm 500 | --price cannot be combined with --trail-ppm",
                "--price 9 --ioc --for-seconds 5 | --for-seconds cannot be combined with --ioc",
                "--price 9 --ioc --fok | --ioc cannot be combined with --fok",
                "--price 9 --show 1 --twap-seconds 60 | --show cannot be combined with --twap-seconds",
                "--price 9 --oco-stop 10 --bracket-stop 8 | --oco-stop cannot be combined with --bracket-stop",
                "--trail-ppm 0 | --trail-ppm must be positive",
                "--price 9 --for-seconds 0 | --for-seconds must be positive",
                "--price 9 --for-seconds=-5 | --for-seconds must be positive",
                "--twap-seconds 0 | --twap-seconds must be positive",
                "--twap-seconds 60 --slices 65537 | --slices must be at most 10000",
                "--retries 65537 | --retries must be at most 65534",
                "--type LIMIT | --price is required for --type LIMIT",
                "--type MARKET --price 9 | describe a LIMIT order",
                "--type STOP_LIMIT --stop 9 | --price is required for --type STOP_LIMIT",
            })
    void shouldRejectOptionsThatWouldBeIgnored(String options, String message) {
        assertThat(submit(options)).isEqualTo(2);
        assertThat(errors.toString()).contains(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--reduce-only",
                "--stop 9 --price 8 --reduce-only",
                "--take-profit 11 --trigger-by MARK",
                "--trail-ppm 500",
                "--trail-ppm 0.5% --type TRAILING_STOP",
                "--type LIMIT --price 9 --for-seconds 5min",
                "--price 9 --twap-seconds 60 --for-seconds 90",
                "--price 9 --show 1 --post-only",
                "--price 9 --slices 4"
            })
    void shouldConnectForOptionsThatGoTogether(String options) {
        assertThat(submit(options)).isEqualTo(1);
        assertThat(errors.toString()).contains("no cluster in this test");
    }

    private int submit(String options) {
        final CommandMain main = new CommandMain(_ -> {
            throw new IOException("no cluster in this test");
        });
        return new CommandLine(main)
                .setErr(new PrintWriter(errors))
                .execute(("submit --shard 0 BUY 1 " + options).split(" "));
    }
}
