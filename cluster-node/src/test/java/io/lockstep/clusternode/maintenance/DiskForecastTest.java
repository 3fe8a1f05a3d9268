package io.lockstep.clusternode.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class DiskForecastTest {
    private static final long MINUTES_PER_DAY = 1_440;

    private final DiskForecast forecast = new DiskForecast();
    private long minute;
    private long spare = 10 * MINUTES_PER_DAY;

    private void pass(long minutes, long bytesPerMinute) {
        for (long i = 0; i < minutes; i++) {
            spare -= bytesPerMinute;
            forecast.sample(TimeUnit.MINUTES.toNanos(++minute), spare, 0);
        }
    }

    @Test
    void shouldWarnAMonthAheadUntilTheDiskIsEnlarged() {
        spare = 33 * MINUTES_PER_DAY;
        pass(3 * MINUTES_PER_DAY, 1);
        assertThat(forecast.daysLeft()).isEqualTo(30.0);
        assertThat(forecast.warning()).isEmpty();
        pass(1, 1);
        assertThat(forecast.warning()).contains("29.9 days");
        spare = 100 * MINUTES_PER_DAY + 1;
        pass(1, 1);
        assertThat(forecast.daysLeft()).isEqualTo(100.0);
        assertThat(forecast.fillsSoon()).isFalse();
    }

    @Test
    void shouldNotTakeOneCopiedFileForATrend() {
        pass(100, 0);
        pass(1, spare / 2);
        assertThat(forecast.daysLeft()).isNull();
    }

    @Test
    void shouldNotWarnInTheFirstHour() {
        pass(60, 10);
        assertThat(forecast.daysLeft()).isEqualTo(0.9);
        assertThat(forecast.fillsSoon()).isFalse();
    }

    @Test
    void shouldDiscountPendingCompression() {
        for (long i = 1; i <= 120; i++) {
            forecast.sample(TimeUnit.MINUTES.toNanos(i), spare - 8 * i, 7 * i);
        }
        assertThat(forecast.daysLeft()).isEqualTo(9.3);
    }
}
