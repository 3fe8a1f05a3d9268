package io.lockstep.edge;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.lockstep.edge.hooks.Signal;
import io.lockstep.edge.hooks.SignalValidator;
import io.lockstep.edge.http.Problem;
import io.lockstep.edge.http.RequestBody;
import io.lockstep.edge.model.Json;
import io.lockstep.edge.view.Strategies;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Any body becomes an input or a {@link Problem}. */
final class SignalFuzzTest {
    private static final List<String> ODD_VALUES = List.of(
            "0",
            "-0",
            "1e99",
            "-1e-99",
            "%",
            "100%",
            "1e30%",
            ".",
            "NaN",
            " 5 ",
            "9999999999",
            "9223372036854775808",
            "+1000000000-12-31T23:59:59.999999999Z",
            "1,5",
            "-3",
            "99999999999");

    private final PlayCell cell = new PlayCell(1_700_000_000_000_000_000L, 1);

    SignalFuzzTest() throws IOException {
        cell.tick(cell.nowNs() + 1);
    }

    private boolean isValid(byte[] body) {
        try {
            final Signal signal = RequestBody.parse(body).as(Signal.class);
            assertThat(cell.ask(host -> SignalValidator.validate(
                                    host.state(),
                                    Objects.requireNonNull(Strategies.find(host.state(), "maker-btc-usdm")),
                                    signal))
                            .inputs())
                    .hasSize(1);
            return true;
        } catch (Problem e) {
            assertThat(e.remedy()).isNotEmpty();
            return false;
        }
    }

    @FuzzTest
    void shouldConvertOrReject(byte[] body) {
        isValid(body);
    }

    @Test
    void shouldConvertOrRejectOddValues() {
        final Random random = new Random(1);
        final UnaryOperator<String> vary =
                usual -> random.nextInt(4) == 0 ? ODD_VALUES.get(random.nextInt(ODD_VALUES.size())) : usual;

        assertThat(Stream.generate(() -> new Signal(
                                vary.apply("1700000000"),
                                vary.apply("btc/usdt"),
                                vary.apply("0.5"),
                                vary.apply("2%"),
                                vary.apply("70000"),
                                vary.apply("1"),
                                null))
                        .limit(2_000)
                        .map(signal -> isValid(Json.bytes(signal))))
                .contains(true, false);
    }
}
