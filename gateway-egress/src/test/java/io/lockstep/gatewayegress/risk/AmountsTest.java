package io.lockstep.gatewayegress.risk;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class AmountsTest {
    @Test
    void shouldComputeANotional() {
        assertThat(Amounts.product(200, 58_000_00, 100_000_000, -7)).isEqualTo(116_00_000_000L);
        assertThat(Amounts.product(1L << 32, 1L << 31, 1, 0)).isEqualTo(Amounts.MAX_UNITS);
        assertThat(Amounts.product(1L << 32, 1L << 32, 1, -18)).isEqualTo(18);
    }

    @Test
    void shouldAgreeWithBigDecimal() {
        final Random random = new Random(1);
        for (int i = 0; i < 200_000; i++) {
            final long a = factor(random);
            final long b = factor(random);
            final long c = random.nextBoolean() ? factor(random) : Math.powExact(10L, random.nextInt(12));
            final int exponent = random.nextInt(-30, 22);
            final BigDecimal exact = BigDecimal.valueOf(a)
                    .multiply(BigDecimal.valueOf(b))
                    .multiply(BigDecimal.valueOf(c))
                    .scaleByPowerOfTen(exponent);
            assertThat(Amounts.product(a, b, c, exponent))
                    .as("%d * %d * %d * 10^%d", a, b, c, exponent)
                    .isEqualTo(exact.min(BigDecimal.valueOf(Amounts.MAX_UNITS)).longValue());
        }
    }

    private static long factor(Random random) {
        final long magnitude = (random.nextLong() >>> 1) >> random.nextInt(random.nextBoolean() ? 0 : 32, Long.SIZE);
        return random.nextInt(20) == 0 ? -magnitude : magnitude;
    }
}
