package io.lockstep.gatewayegress.venue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.lockstep.statemachine.engine.market.MarginBrackets;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Whatever numbers a venue sends as margin brackets, they are either rejected or acceptable to the engine. */
final class VenueMarginFuzzTest {
    /** Lines of floor, rate and deduction. */
    @FuzzTest
    void shouldRejectBracketsThatTheEngineWouldReject(byte[] input) {
        final List<VenueMargin.Bracket> checked;
        try {
            checked = parse(new String(input, StandardCharsets.UTF_8));
        } catch (IOException _) {
            return;
        }
        final MarginBrackets engine = new MarginBrackets();
        assertThat(checked).allMatch(each -> engine.add(each.floor(), each.maintenancePpm(), each.deductionUnits()));
    }

    private static List<VenueMargin.Bracket> parse(String text) throws IOException {
        final List<VenueMargin.Bracket> brackets = new ArrayList<>();
        for (String line : text.lines().toList()) {
            final String[] words = (line + " 0 0").split(" ", -1);
            brackets.add(new VenueMargin.Bracket(
                    VenueMargin.number(words[0], -8, RoundingMode.DOWN),
                    VenueMargin.ratePpm(words[1]),
                    VenueMargin.number(words[2], -8, RoundingMode.DOWN)));
        }
        return VenueMargin.checked(brackets);
    }

    @Test
    void shouldReadEveryNotationOfANumber() throws IOException {
        final Random random = new Random(1);
        for (int i = 0; i < 1_000; i++) {
            final long units = random.nextLong(Long.MAX_VALUE - 1) >> random.nextInt(63);
            final BigDecimal number = BigDecimal.valueOf(units, 8).stripTrailingZeros();
            assertThat(VenueMargin.number(number.toString(), -8, RoundingMode.DOWN))
                    .isEqualTo(units);
            assertThat(VenueMargin.number(number.toPlainString(), -8, RoundingMode.UP))
                    .isEqualTo(units);
        }
        assertThat(VenueMargin.leverage("7.5")).isEqualTo(7);
        assertThat(VenueMargin.ratePpm("0.0000001")).isOne();
    }

    @Test
    void shouldRejectNonsense() {
        for (String text : List.of("", "5 0.01", "0 1", "0 -0.1", "0 0.1\n0 0.2", "0 NaN", "0 1e-999999999")) {
            assertThatIOException().as(text).isThrownBy(() -> parse(text));
        }
    }

    @Test
    void shouldNeverUnderstateTheMarginOfTiersThatDoNotFit() throws IOException {
        final List<VenueMargin.Bracket> tiers = new ArrayList<>();
        for (int i = 0; i < 99; i++) {
            tiers.add(new VenueMargin.Bracket(100L * i, 5_000L * (i + 1), 0));
        }

        assertThat(VenueMargin.checked(tiers))
                .hasSize(VenueMargin.MAX_BRACKETS)
                .endsWith(new VenueMargin.Bracket(3_900, 495_000, 0));
    }
}
