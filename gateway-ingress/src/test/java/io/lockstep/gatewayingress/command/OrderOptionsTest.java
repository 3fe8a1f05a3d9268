package io.lockstep.gatewayingress.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.Callable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

class OrderOptionsTest {
    private final StringWriter errors = new StringWriter();

    /** Takes the options, and does nothing with them. */
    @Command(name = "submit")
    private static final class Submit implements Callable<Integer> {
        @Mixin
        private final OrderOptions options = new OrderOptions();

        @Override
        public Integer call() {
            options.check();
            return 0;
        }
    }

    private int submit(String arguments) {
        return new CommandLine(new Submit()).setErr(new PrintWriter(errors)).execute(arguments.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "--stop 9 --take-profit 11, --stop and --take-profit",
        "--stop 9 --trail-ppm 500, --stop and --trail-ppm",
        "--price 9 --trail-ppm 500, --price and --trail-ppm",
        "--price 9 --ioc --for-seconds 5, --ioc and --for-seconds",
        "--price 9 --ioc --fok, --ioc and --fok",
        "--price 9 --show 1 --twap-seconds 60, --show and --twap-seconds",
        "--trail-ppm 0, --trail-ppm must be positive",
        "--price 9 --for-seconds 0, --for-seconds must be positive",
        "--price 9 --for-seconds=-5, --for-seconds must be positive",
        "--twap-seconds 0, --twap-seconds must be positive",
        "--twap-seconds 60 --slices 65537, --slices and --retries must be between",
        "--type LIMIT, --type LIMIT takes --price",
        "--type MARKET --price 9, describe a LIMIT order",
        "--type STOP_LIMIT --stop 9, takes --stop and --price",
    })
    void shouldNotPassOverAnOption(String arguments, String named) {
        assertThat(submit(arguments)).isEqualTo(2);
        assertThat(errors.toString()).contains(named);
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
                "--price 9 --show 1 --post-only"
            })
    void shouldTakeOptionsThatGoTogether(String arguments) {
        assertThat(submit(arguments)).as(errors.toString()).isZero();
    }
}
