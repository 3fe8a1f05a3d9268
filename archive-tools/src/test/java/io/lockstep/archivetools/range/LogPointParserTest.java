package io.lockstep.archivetools.range;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LogPointParserTest {
    private static final LocalDate LAST_DAY = LocalDate.of(2026, 11, 21);

    private static LogPoint.Time time(String text) {
        return (LogPoint.Time) LogPointParser.parse(text);
    }

    private static Instant begin(String text) {
        return time(text).begin(LAST_DAY);
    }

    @Test
    void shouldTakeANumberForAPosition() {
        assertThat(LogPointParser.parse("344000")).isEqualTo(new LogPoint.Position(344_000));
        assertThat(LogPointParser.parse("20261121")).isEqualTo(new LogPoint.Position(20_261_121));
    }

    @Test
    void shouldTakeTimesForUtcUnlessTheyNameAZone() {
        final Instant expected = Instant.parse("2026-11-21T07:35:00Z");
        assertThat(begin("2026-11-21T07:35")).isEqualTo(expected);
        assertThat(begin("2026-11-21 07:35:00")).isEqualTo(expected);
        assertThat(begin("2026-11-21t07:35z")).isEqualTo(expected);
        assertThat(begin("2026-11-21T16:35+09:00")).isEqualTo(expected);
        assertThat(begin("2026-11-21 02:35 -0500")).isEqualTo(expected);
        assertThat(begin("07:35")).isEqualTo(expected);
        assertThat(begin("2026-11-21")).isEqualTo(Instant.parse("2026-11-21T00:00:00Z"));
    }

    @Test
    void shouldLetATimeLastAsLongAsItsLastPart() {
        assertThat(time("2026-11-21").length()).isEqualTo(Duration.ofDays(1));
        assertThat(time("07:35").length()).isEqualTo(Duration.ofMinutes(1));
        assertThat(time("07:35:12").length()).isEqualTo(Duration.ofSeconds(1));
        assertThat(time("07:35:12.25").length()).isEqualTo(Duration.ofMillis(10));
        assertThat(time("2026-11-21T07:35:12.123456789Z").length()).isEqualTo(Duration.ofNanos(1));
    }

    /** Any instant, as the log prints it and with any offset, is read as that instant. */
    @Test
    void shouldReadWhatWasPrinted() {
        final Random random = new Random(20_261_121);
        for (int i = 0; i < 10_000; i++) {
            final Instant instant = Instant.ofEpochSecond(random.nextInt(), random.nextInt(1_000_000_000));
            final ZoneOffset offset = ZoneOffset.ofTotalSeconds(60 * (random.nextInt(36 * 60 + 1) - 18 * 60));
            final String local = LocalDateTime.ofInstant(instant, offset).toString();
            assertThat(begin(instant.toString())).isEqualTo(instant);
            assertThat(begin(local + offset)).as("%s%s", local, offset).isEqualTo(instant);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "yesterday",
                "-5",
                "1.5",
                "99999999999999999999",
                "2026-13-01",
                "2026-02-30",
                "2026-11-21T",
                "2026-11-21T25:00",
                "7:5",
                "07:61",
                "07:35:12.",
                "2026-11-21T07:35+99:00",
                "2026-11-21T07:35 Tokyo"
            })
    void shouldSayWhatIsPossible(String text) {
        assertThatThrownBy(() -> LogPointParser.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'" + text + "'")
                .hasMessageContaining("2026-11-21T07:35");
    }
}
