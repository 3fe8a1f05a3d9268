package io.lockstep.edge.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LifetimeCurveTest {
    @Test
    void shouldSpanYearsEvenlyInBoundedSpace() {
        final LifetimeCurve curve = new LifetimeCurve();
        final int hours = 3 * 365 * 24;
        IntStream.rangeClosed(1, hours).forEach(hour -> curve.onValue(TimeUnit.HOURS.toNanos(hour), hour));
        final List<Long> values =
                curve.points().stream().map(LifetimeCurve.Point::units).toList();
        assertThat(values).startsWith(1L).endsWith((long) hours).hasSizeLessThanOrEqualTo(LifetimeCurve.MAX_POINTS);
        assertThat(IntStream.range(1, values.size()))
                .allSatisfy(i -> assertThat(values.get(i) - values.get(i - 1)).isBetween(1L, 53L));
    }
}
