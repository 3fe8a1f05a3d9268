package io.lockstep.statemachine.engine.calculation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class DoubleBitsTest {
    @Test
    void shouldAgreeWithJavasConversions() {
        final SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 20_000; i++) {
            final long value = (random.nextLong() >> random.nextInt(11, 64)) << random.nextInt(12);
            final double scaled = Math.scalb((double) value, random.nextInt(-60, 20));
            assertThat(DoubleBits.of(value)).isEqualTo(Double.doubleToLongBits((double) value));
            assertThat(DoubleBits.round(Double.doubleToLongBits(scaled))).isEqualTo(Math.round(scaled));
        }
    }
}
