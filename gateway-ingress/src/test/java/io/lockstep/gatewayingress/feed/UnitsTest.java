package io.lockstep.gatewayingress.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.log.InstrumentKind;
import io.lockstep.codecs.log.Venue;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnitsTest {
    private static FeedInstrument instrument(int priceExponent, long priceStep, int quantityExponent, long step) {
        return new FeedInstrument(
                0,
                Venue.BINANCE_USDM,
                InstrumentKind.LINEAR_PERPETUAL,
                "ABCUSDT",
                "ABC",
                "USDT",
                priceExponent,
                quantityExponent,
                priceStep,
                step,
                3 * step,
                9_000 * step,
                500_000_000,
                FeedTerms.perpetual("USDT"));
    }

    @ParameterizedTest
    @CsvSource({
        "-2, 1, -4", // a step of 0.01
        "-2, 10, -3", // of 0.1, where prices may have two decimals
        "-7, 10000, -7", // there is room enough
        "0, 5, -2",
        "0, 100, 0",
        "-17, 1, -18", // finer than any number holds a 1
    })
    void shouldLeaveRoomForFinerPriceSteps(int exponent, long step, int expected) {
        assertThat(Units.withRoom(instrument(exponent, step, -3, 10))).isEqualTo(new Units(expected, -3));
    }

    @Test
    void shouldCountTheSameRulesInOtherUnits() {
        final FeedInstrument rules = instrument(-2, 10, -3, 10);
        assertThat(new Units(-4, -5).count(rules)).isEqualTo(instrument(-4, 1_000, -5, 1_000));
        assertThat(new Units(-1, -2).count(rules)).isEqualTo(instrument(-1, 1, -2, 1));
        assertThat(new Units(0, -2).count(rules)).isNull();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "5, 1", "4, 2", "3, 3", "15, 3", "25, 5", "20, 2"})
    void shouldUseTheSmallestMultipleOfAFinerQuantityStep(long tenthsOfALot, long stepLots) {
        assertThat(new Units(-2, -3).count(instrument(-2, 1, -4, tenthsOfALot)))
                .extracting(FeedInstrument::quantityStepLots)
                .isEqualTo(stepLots);
    }

    @Test
    void shouldNeverChangeAnAmount() {
        final SplittableRandom random = new SplittableRandom(5);
        for (int i = 0; i < 100_000; i++) {
            final int from = random.nextInt(-16, 3);
            final int to = random.nextInt(-16, 3);
            final long number = random.nextLong() >>> random.nextInt(1, Long.SIZE);
            final Scale scale = new Scale(from, to);
            final BigDecimal exact = BigDecimal.valueOf(number).scaleByPowerOfTen(from - to);
            final boolean isWhole = exact.stripTrailingZeros().scale() <= 0;
            final boolean fits = exact.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) <= 0;
            assertThat(scale.exact(number)).isEqualTo(isWhole && fits ? exact.longValueExact() : Scale.NONE);
            if (fits) {
                assertThat(scale.down(number))
                        .isEqualTo(exact.setScale(0, RoundingMode.DOWN).longValueExact());
                assertThat(scale.up(number))
                        .isEqualTo(exact.setScale(0, RoundingMode.UP).longValueExact());
            }
        }
    }
}
